<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>egoist</groupId>
    <artifactId>egoist</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>egoist-sim</artifactId>
  <name>Egoist sim</name>
  <description>A world of virtual peers on a virtual clock</description>

  <properties>
    <module.name>egoist.sim</module.name>
    <maven.compiler.proc>none</maven.compiler.proc><!-- this module has no generated builders -->
    <library.sourcepath>${project.basedir}/src/main/java;${project.basedir}/engine/src/main/java;${project.basedir}/data/src/main/java;${project.basedir}/experiment/src/main/java;${project.basedir}/report/src/main/java</library.sourcepath>
  </properties>

  <dependencies>
    <dependency>
      <groupId>egoist</groupId>
      <artifactId>egoist-sim-report</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>de.siegmar</groupId>
      <artifactId>fastcsv</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-math3</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jgrapht</groupId>
      <artifactId>jgrapht-core</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>egoist</groupId>
      <artifactId>egoist-sim-engine</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>egoist</groupId>
      <artifactId>egoist-sim-data</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>egoist</groupId>
      <artifactId>egoist-sim-experiment</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>egoist</groupId>
      <artifactId>egoist-sim-report</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>runtime</scope>
      <optional>true</optional><!-- a program that embeds the simulator brings its own logging -->
    </dependency>
  </dependencies>

  <profiles>
    <profile><!-- ./mvnw -Pexamples -pl sim -am test -Dtest=ExamplesTest: DuckDB, 81 MB, for the example in SQL -->
      <id>examples</id>
      <dependencies>
        <dependency>
          <groupId>org.duckdb</groupId>
          <artifactId>duckdb_jdbc</artifactId>
          <version>1.4.2.0</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>strangers</id>
            <phase>${checks.phase}</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <message>sim and node never see each other: what they share lives in protocol and protocol/common.</message>
                  <excludes>
                    <exclude>egoist:egoist-node</exclude>
                    <exclude>org.openjdk.jmh:*</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution><!-- apart from the other libraries, because a relocation makes the plugin parse every class -->
            <id>jackson</id>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/relocated/jackson.jar</outputFile>
              <artifactSet>
                <includes>
                  <include>*:jackson-annotations</include>
                  <include>*:jackson-databind</include>
                </includes>
                <excludes>
                  <exclude>egoist:*</exclude>
                </excludes>
              </artifactSet>
              <relocations>
                <relocation><!-- Jackson 3 shares this package with Jackson 2, and fails if an older copy precedes it on a class path -->
                  <pattern>com.fasterxml.jackson.annotation</pattern>
                  <shadedPattern>egoist.shaded.jackson.annotation</shadedPattern>
                </relocation>
              </relocations>
              <transformers combine.self="override">
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>META-INF/LICENSE</resource>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>META-INF/NOTICE</resource>
                </transformer>
              </transformers>
            </configuration>
          </execution>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <finalName>egoist-sim</finalName>
              <extraJars>
                <extraJar>${project.build.directory}/relocated/jackson.jar</extraJar>
              </extraJars>
              <artifactSet>
                <excludes>
                  <exclude>*:jackson-annotations</exclude>
                  <exclude>*:jackson-databind</exclude>
                </excludes>
              </artifactSet>
              <!-- Commons Math stays whole. A policy that brings its own copy would otherwise get a mixture of both. -->
              <filters combine.children="append">
                <filter><!-- character maps for reading East Asian fonts; a font that is embedded needs only those named Identity -->
                  <artifact>org.apache.pdfbox:fontbox</artifact>
                  <excludes>
                    <exclude>%regex[org.apache.fontbox.cmap.(?!Identity)[^.]+]</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers combine.children="append">
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>egoist.sim.cli.SimCli</mainClass>
                  <manifestEntries>
                    <Implementation-Version>${project.version}</Implementation-Version>
                    <Multi-Release>true</Multi-Release>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
          <execution><!-- the artifact that is installed contains its parts, and its pom names their libraries -->
            <id>library</id>
            <phase>${parts.phase}</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <artifactSet>
                <includes>
                  <include>egoist:egoist-sim-*</include>
                </includes>
              </artifactSet>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <createSourcesJar>${library.sources}</createSourcesJar>
              <createDependencyReducedPom>true</createDependencyReducedPom>
              <!-- The plugin makes the folder of this file the base folder, in which the tests run. -->
              <dependencyReducedPomLocation>${project.basedir}/.library.pom.xml</dependencyReducedPomLocation>
              <promoteTransitiveDependencies>true</promoteTransitiveDependencies>
              <filters combine.self="override">
                <filter>
                  <artifact>egoist:egoist-sim-*</artifact>
                  <excludes>
                    <exclude>META-INF/LICENSE</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers combine.self="override"/>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><!-- the jar of an earlier build may contain outdated parts -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <forceCreation>true</forceCreation>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>egoist</groupId>
    <artifactId>egoist</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>egoist-benchmarks</artifactId>
  <name>Egoist benchmarks</name>
  <description>JMH on the hot loops</description>

  <properties>
    <module.name>egoist.benchmarks</module.name>
    <maven.javadoc.skip>true</maven.javadoc.skip><!-- no library -->
  </properties>

  <dependencies>
    <dependency>
      <groupId>egoist</groupId>
      <artifactId>egoist-protocol</artifactId>
    </dependency>
    <dependency>
      <groupId>egoist</groupId>
      <artifactId>egoist-sim</artifactId>
    </dependency>
    <dependency>
      <groupId>org.knowm.xchart</groupId>
      <artifactId>xchart</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.elki-project</groupId>
      <artifactId>elki-clustering</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.elki-project</groupId>
      <artifactId>elki-core-dbids-int</artifactId>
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
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <executions>
            <execution>
              <id>default-compile</id>
              <phase>${late.compile.phase}</phase>
            </execution>
            <execution>
              <id>default-testCompile</id>
              <phase>${late.test-compile.phase}</phase>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <executions>
            <execution>
              <id>default-test</id>
              <phase>${late.test.phase}</phase>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <finalName>egoist-benchmarks</finalName>
              <artifactSet>
                <excludes>
                  <exclude>${parts.merged}</exclude>
                </excludes>
              </artifactSet>
              <filters combine.children="append">
                <filter><!-- ELKI's jars have lists of classes under equal names; FastPAM1 looks up only this one -->
                  <artifact>io.github.elki-project:*</artifact>
                  <excludes>
                    <exclude>%regex[META-INF.elki[^.](?!elki.database.ids.DBIDFactory).+]</exclude>
                  </excludes>
                </filter>
                <filter><!-- some benchmarks share the package of what they measure -->
                  <artifact>egoist:egoist-benchmarks</artifact>
                  <excludes>
                    <exclude>egoist/protocol/**/package-info.class</exclude>
                    <exclude>egoist/sim/**/package-info.class</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers combine.children="append">
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>license/LICENSE</resource>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>org.openjdk.jmh.Main</mainClass>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

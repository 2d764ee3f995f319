<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>egoist</groupId>
    <artifactId>egoist</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>egoist-spark</artifactId>
  <name>Egoist sim on Spark</name>
  <description>Runs the cells of a sweep on Apache Spark; apart from sim so that nobody else ever meets Spark's libraries</description>

  <properties>
    <module.name>egoist.spark</module.name>
    <maven.javadoc.skip>true</maven.javadoc.skip><!-- no library, and Spark's jars have names that are none of modules -->
  </properties>

  <dependencies>
    <dependency><!-- first, so that its logging is what a flat class path finds -->
      <groupId>org.apache.spark</groupId>
      <artifactId>spark-core_2.13</artifactId>
    </dependency>
    <dependency>
      <groupId>egoist</groupId>
      <artifactId>egoist-sim</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile><!-- a master and two workers as processes on loopback, the jars as they are shipped -->
      <id>cluster</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>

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
      <plugin><!-- what a machine without Spark starts it from, and where a cluster of its own finds it -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>spark</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>compile</includeScope>
              <excludeGroupIds>egoist</excludeGroupIds>
              <outputDirectory>${project.basedir}/target/spark/jars</outputDirectory>
            </configuration>
          </execution>
        </executions>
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
              <finalName>egoist-spark</finalName>
              <artifactSet>
                <excludes>
                  <exclude>${parts.merged}</exclude>
                </excludes>
              </artifactSet>
              <relocations><!-- none that simulation code calls: its classes must keep their fingerprint (Build) -->
                <relocation><!-- Spark's own jars come first on the class path, and those of Spark 4.0 are older than ours -->
                  <pattern>com.fasterxml.jackson.annotation</pattern>
                  <shadedPattern>egoist.shaded.jackson.annotation</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.snakeyaml.engine</pattern>
                  <shadedPattern>egoist.shaded.snakeyaml</shadedPattern>
                </relocation>
              </relocations>
              <filters combine.children="append">
                <filter><!-- Spark brings its own logging -->
                  <artifact>egoist:egoist-sim</artifact>
                  <excludes>
                    <exclude>org/slf4j/**</exclude>
                    <exclude>META-INF/services/org.slf4j.*</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>org.slf4j:*</artifact>
                  <excludes>
                    <exclude>**</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers combine.children="append">
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>egoist.sim.spark.SparkMain</mainClass>
                  <manifestEntries>
                    <Implementation-Version>${project.version}</Implementation-Version>
                    <Multi-Release>true</Multi-Release>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

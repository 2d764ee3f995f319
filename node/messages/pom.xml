<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>egoist</groupId>
    <artifactId>egoist-part</artifactId>
    <version>${revision}</version>
    <relativePath>../../.part.pom.xml</relativePath>
  </parent>
  <artifactId>egoist-node-messages</artifactId>
  <name>Egoist node: messages</name>
  <description>Publishes, stores and delivers messages, also over MQTT</description>

  <properties>
    <test.forks>2</test.forks>
    <test.parallel>false</test.parallel>
    <maven.compiler.proc>none</maven.compiler.proc><!-- this module has no generated builders -->
  </properties>

  <dependencies>
    <dependency>
      <groupId>egoist</groupId>
      <artifactId>egoist-node-overlay</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_annotations</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency><!-- the store of durable messages: SQLite's recovery after a power cut is proven, unlike that of a format of our own -->
      <groupId>org.xerial</groupId>
      <artifactId>sqlite-jdbc</artifactId>
      <version>3.53.4.0</version>
    </dependency>
    <dependency><!-- MQTT's packets: a maintained parser instead of our own. The node uses neither Netty's sockets nor its threads. -->
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-mqtt</artifactId>
      <optional>true</optional><!-- a node that a program embeds has no MQTT listener -->
    </dependency>
    <dependency>
      <groupId>egoist</groupId>
      <artifactId>egoist-node-overlay</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

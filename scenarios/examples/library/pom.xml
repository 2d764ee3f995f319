<?xml version="1.0" encoding="UTF-8"?>
<!-- Examples of Egoist as a library. protocol/docs/java-api.md explains how to build them. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>egoist-as-a-library</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <egoist.version>0.20.0</egoist.version>
  </properties>

  <dependencies>
    <dependency><!-- for Decide -->
      <groupId>egoist</groupId>
      <artifactId>egoist-protocol</artifactId>
      <version>${egoist.version}</version>
    </dependency>
    <dependency><!-- for Compare -->
      <groupId>egoist</groupId>
      <artifactId>egoist-sim</artifactId>
      <version>${egoist.version}</version>
    </dependency>
    <dependency><!-- for Embed -->
      <groupId>egoist</groupId>
      <artifactId>egoist-node</artifactId>
      <version>${egoist.version}</version>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>6.1.3</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
      </plugin>
    </plugins>
  </build>
</project>

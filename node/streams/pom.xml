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
  <artifactId>egoist-node-streams</artifactId>
  <name>Egoist node: streams</name>
  <description>Carries TCP connections and UDP flows across the overlay</description>

  <properties>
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
</project>

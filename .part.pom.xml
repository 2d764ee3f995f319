<?xml version="1.0" encoding="UTF-8"?>
<!--
  The parent of the modules from which sim and node are made. Those parts are not published: egoist-sim and egoist-node
  contain their classes. Java's module path would refuse separate jars, because some packages span two parts.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>egoist</groupId>
    <artifactId>egoist</artifactId>
    <version>${revision}</version>
    <relativePath>pom.xml</relativePath>
  </parent>
  <artifactId>egoist-part</artifactId>
  <packaging>pom</packaging>
  <name>Egoist part</name>

  <properties>
    <module.name>egoist.part</module.name>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <flatten.skip>true</flatten.skip>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <compress>false</compress><!-- these jars are only unpacked again -->
          </archive>
        </configuration>
        <executions>
          <execution><!-- the modules above use a part's test helpers -->
            <id>test-helpers</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <skip>false</skip><!-- Maven asks for this jar even if the tests are skipped -->
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>egoist</groupId>
    <artifactId>egoist</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>egoist-node</artifactId>
  <name>Egoist node</name>
  <description>One real peer on real sockets</description>

  <properties>
    <module.name>egoist.node</module.name>
    <library.sourcepath>${project.basedir}/src/main/java;${project.basedir}/overlay/src/main/java;${project.basedir}/streams/src/main/java;${project.basedir}/messages/src/main/java</library.sourcepath>
    <test.forks>${test.node.forks}</test.forks>
    <test.parallel>false</test.parallel>
  </properties>

  <dependencies>
    <dependency>
      <groupId>egoist</groupId>
      <artifactId>egoist-node-streams</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>egoist</groupId>
      <artifactId>egoist-node-messages</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_annotations</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.jimfs</groupId>
      <artifactId>jimfs</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <optional>true</optional><!-- for the command; a program that embeds a node brings its own logging -->
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
    </dependency>
    <dependency><!-- for the command's MQTT listener -->
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-mqtt</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>egoist</groupId>
      <artifactId>egoist-node-overlay</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>egoist</groupId>
      <artifactId>egoist-node-streams</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>egoist</groupId>
      <artifactId>egoist-node-messages</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency><!-- an MQTT client that shares no code with the listener -->
      <groupId>org.eclipse.paho</groupId>
      <artifactId>org.eclipse.paho.client.mqttv3</artifactId>
      <version>1.2.5</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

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
                    <exclude>egoist:egoist-sim</exclude>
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
          <execution>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <finalName>egoist-node</finalName>
              <extraJars>
                <extraJar>${project.build.directory}/logging/${project.build.finalName}-logging.jar</extraJar>
              </extraJars>
              <artifactSet>
                <excludes>
                  <exclude>org.apache.commons:commons-lang3</exclude><!-- the edit distance does without it -->
                  <exclude>io.prometheus:prometheus-metrics-exposition-formats</exclude><!-- the binary format; the node serves text -->
                </excludes>
              </artifactSet>
              <filters combine.children="append">
                <filter><!-- Each native library adds 0.6 MB. Those for Linux, macOS and Windows stay, except for rare processors. -->
                  <artifact>org.xerial:sqlite-jdbc</artifact>
                  <excludes>
                    <exclude>org/sqlite/native/FreeBSD/**</exclude>
                    <exclude>org/sqlite/native/Windows/armv7/**</exclude>
                    <exclude>org/sqlite/native/*/x86/**</exclude>
                    <exclude>org/sqlite/native/*/ppc64/**</exclude>
                    <exclude>org/sqlite/native/*/arm/**</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/versions/9/org/sqlite/nativeimage/**</exclude>
                  </excludes>
                </filter>
                <!-- Whole packages stay of which the node can reach a class. LibrariesIT names any class that is reached but missing. -->
                <filter><!-- certificates, Ed25519 and X25519; the JDK provides all other cryptography -->
                  <artifact>org.bouncycastle:*</artifact>
                  <includes>
                    <include>META-INF/LICENSE*</include>
                    <include>**/bouncycastle/asn1/*</include>
                    <include>**/bouncycastle/**/*ObjectIdentifiers.class</include>
                    <include>%regex[.*bouncycastle.asn1.(pkcs|x500|x509|x9).*]</include>
                    <include>**/bouncycastle/cert/*</include>
                    <include>**/bouncycastle/cert/jcajce/*</include>
                    <include>**/bouncycastle/cms/CMSException.class</include>
                    <include>**/bouncycastle/crypto/*</include>
                    <include>%regex[.*bouncycastle.crypto.(agreement|constraints|digests|params|signers).*]</include>
                    <include>%regex[.*bouncycastle.jcajce.(io|provider.util|util).*]</include>
                    <include>%regex[.*bouncycastle.(math(?!.ec.custom)|operator|util).*]</include>
                  </includes>
                </filter>
                <filter><!-- the edit distance of "did you mean" -->
                  <artifact>org.apache.commons:commons-text</artifact>
                  <includes>
                    <include>META-INF/*.txt</include>
                    <include>org/apache/commons/text/similarity/*</include>
                  </includes>
                </filter>
                <filter><!-- metrics of other programs than the JVM -->
                  <artifact>io.micrometer:micrometer-core</artifact>
                  <excludes>
                    <exclude>%regex[io.micrometer.core.instrument.binder.(?!jvm|system)[a-z].*]</exclude>
                  </excludes>
                </filter>
                <filter><!-- what MQTT's codec never refers to -->
                  <artifact>io.netty:*</artifact>
                  <excludes>
                    <!-- On Windows, the plugin turns each slash into a backslash, so a regular expression must have neither. -->
                    <exclude>%regex[io.netty.(bootstrap|buffer.search|channel.(group|local|nio|oio|pool)).*]</exclude>
                    <exclude>%regex[io.netty.channel.socket.(?!Channel).*]</exclude>
                    <exclude>%regex[io.netty.util.collection.(?!IntObject).*]</exclude>
                    <exclude>META-INF/io.netty.versions.properties</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/services/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers combine.children="append">
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>egoist.node.NodeCli</mainClass>
                  <manifestEntries>
                    <Implementation-Version>${project.version}</Implementation-Version>
                    <Multi-Release>true</Multi-Release>
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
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
                  <include>egoist:egoist-node-*</include>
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
                  <artifact>egoist:egoist-node-*</artifact>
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
          <excludes>
            <exclude>logback.xml</exclude><!-- only for the command; it would configure a program that embeds a node -->
          </excludes>
        </configuration>
        <executions>
          <execution><!-- That file reaches the command's jar through a jar of its own, which gives it a reproducible time. -->
            <id>logging</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>logging</classifier>
              <outputDirectory>${project.build.directory}/logging</outputDirectory>
              <includes>
                <include>logback.xml</include>
              </includes>
              <excludes combine.self="override"/>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile><!-- Live tests start the packaged node. Most only wait for timers and run side by side; those tagged "alone" measure. -->
      <id>live</id>
      <properties>
        <test.node.forks>8</test.node.forks>
        <test.check.phase>post-integration-test</test.check.phase><!-- the check of -Dtest follows the tests -->
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>integration-test</phase>
                <configuration>
                  <groups>${test.groups} &amp; !alone</groups>
                  <argLine>${test.argLine} -XX:MarkSweepDeadRatio=0 -XX:SoftRefLRUPolicyMSPerMB=0</argLine><!-- dead objects and the JDK's cache of certificates would count as leaks -->
                  <runOrder>reversealphabetical</runOrder><!-- starts the long tests of the package hosts early -->
                  <systemPropertyVariables>
                    <egoist.jar>${project.basedir}/target/egoist-node.jar</egoist.jar>
                  </systemPropertyVariables>
                </configuration>
              </execution>
              <execution>
                <id>alone</id>
                <phase>integration-test</phase>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <groups>${test.groups} &amp; alone</groups>
                  <argLine>-Xmx2g</argLine>
                  <forkCount>1</forkCount>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

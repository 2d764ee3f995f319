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
  <artifactId>egoist-archive</artifactId>
  <packaging>pom</packaging>
  <name>Egoist archive</name>
  <description>Both programs, scenarios, manuals and licences in one file that runs where it is unpacked: target/egoist-VERSION.tar.gz</description>

  <properties>
    <root>${maven.multiModuleProjectDirectory}</root>
    <folder>${project.build.directory}/egoist-${project.version}</folder>
    <javadoc.fonts/>
  </properties>

  <dependencies><!-- the modules, only so that they are built before -->
    <dependency>
      <groupId>egoist</groupId>
      <artifactId>egoist-sim</artifactId>
      <type>pom</type>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>egoist</groupId>
      <artifactId>egoist-node</artifactId>
      <type>pom</type>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>egoist</groupId>
      <artifactId>egoist-live</artifactId>
      <type>pom</type>
      <version>${project.version}</version>
    </dependency>
    <dependency><!-- javadoc must find the annotations of the sources -->
      <groupId>org.immutables</groupId>
      <artifactId>value-annotations</artifactId>
    </dependency>
    <dependency><!-- LibrariesIT needs each library whole, and this one is optional for the node -->
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-mqtt</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><!-- A jar compresses each class alone. Copies without compression let gzip use what the classes share, which saves a sixth. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>programs</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${folder}/lib"/>
                <!-- A jar holds local times. Ant reads this form as a local time, but an ISO date as UTC. The notices
                     come from their source, because the shade plugin gives them a time in UTC too. -->
                <zip destfile="${folder}/lib/egoist-sim.jar" compress="false" modificationtime="01/01/2026 12:00 AM">
                  <zipfileset src="${root}/sim/target/egoist-sim.jar" excludes="META-INF/notices.txt" filemode="644" dirmode="755"/>
                  <zipfileset file="${root}/node/packaging/notices.txt" fullpath="META-INF/notices.txt" filemode="644"/>
                </zip>
                <zip destfile="${folder}/lib/egoist-node.jar" compress="false" modificationtime="01/01/2026 12:00 AM">
                  <zipfileset src="${root}/node/target/egoist-node.jar" excludes="META-INF/notices.txt" filemode="644" dirmode="755"/>
                  <zipfileset file="${root}/node/packaging/notices.txt" fullpath="META-INF/notices.txt" filemode="644"/>
                </zip>
              </target>
            </configuration>
          </execution>
          <execution><!-- one Javadoc for the supported types of all modules -->
            <id>javadoc</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <loadfile property="sources" srcFile="${root}/protocol/docs/supported-types.txt">
                  <filterchain>
                    <tokenfilter delimOutput=",">
                      <containsregex pattern="^egoist\."/>
                      <replacestring from="." to="/"/>
                      <replaceregex pattern=".+" replace="*/src/main/java/\0.java,*/*/src/main/java/\0.java"/>
                    </tokenfilter>
                  </filterchain>
                </loadfile>
                <javadoc destdir="${folder}/javadoc" windowtitle="Egoist ${project.version}" encoding="UTF-8" locale="en" useexternalfile="true"
                         failonerror="true" additionalparam="-quiet -notimestamp -Xdoclint:none ${javadoc.fonts}">
                  <fileset dir="${root}" includes="${sources}"/>
                  <classpath>
                    <fileset dir="${folder}/lib" includes="egoist-sim.jar,egoist-node.jar"/>
                    <path refid="maven.compile.classpath"/>
                  </classpath>
                </javadoc>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><!-- the same bytes from the same commit: sorted, with the time of project.build.outputTimestamp, without names of users -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.7.1</version>
        <configuration>
          <appendAssemblyId>false</appendAssemblyId>
          <attach>false</attach>
          <finalName>egoist-${project.version}</finalName>
          <tarLongFileMode>posix</tarLongFileMode>
        </configuration>
        <executions>
          <execution>
            <id>folder</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>folder.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <outputDirectory>${root}/target</outputDirectory>
              <descriptors>
                <descriptor>archive.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <phase>${late.test-compile.phase}</phase>
            <goals>
              <goal>testCompile</goal>
            </goals>
            <configuration>
              <useIncrementalCompilation>false</useIncrementalCompilation><!-- it warns that this module has no main classes -->
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <argLine>${test.argLine}</argLine>
          <properties><!-- nothing else runs at the end of the build -->
            <configurationParameters>
              junit.jupiter.execution.parallel.enabled=true
              junit.jupiter.execution.parallel.mode.default=concurrent
            </configurationParameters>
          </properties>
        </configuration>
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

  <profiles>
    <profile><!-- from version 23 on, javadoc would add 4 MB of fonts to the archive -->
      <id>no-fonts</id>
      <activation>
        <jdk>[23,)</jdk>
      </activation>
      <properties>
        <javadoc.fonts>--no-fonts</javadoc.fonts>
      </properties>
    </profile>
    <profile><!-- ./mvnw -Pcompatibility -DskipTests verify: programs that use the supported types of the last release still compile and link. This module is built last. -->
      <id>compatibility</id>
      <properties>
        <egoist.release>a242e605</egoist.release>
        <released>${project.build.directory}/released/${egoist.release}</released>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>build-release</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${root}/.ci/build-release</executable>
                  <arguments>
                    <argument>${egoist.release}</argument>
                    <argument>${released}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin><!-- sets "supported" to the types on the release's list and on today's, so that no type escapes by leaving the list -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>released-types</id>
                <phase>post-integration-test</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <concat destfile="${released}/types.txt">
                      <file file="${released}/protocol/docs/supported-types.txt"/>
                      <file file="${root}/protocol/docs/supported-types.txt"/>
                    </concat>
                    <loadfile property="supported" srcFile="${released}/types.txt">
                      <filterchain>
                        <tokenfilter delimOutput=";">
                          <containsregex pattern="^egoist\."/>
                        </tokenfilter>
                      </filterchain>
                    </loadfile>
                  </target>
                  <exportAntProperties>true</exportAntProperties>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.github.siom79.japicmp</groupId>
            <artifactId>japicmp-maven-plugin</artifactId>
            <version>0.27.0</version>
            <configuration>
              <!-- All jars at once, because classes have moved between modules. -->
              <oldVersions>
                <configurationFile><path>${released}/classes.jar</path></configurationFile>
              </oldVersions>
              <newVersions>
                <configurationFile><path>${root}/protocol/target/egoist-protocol-${project.version}.jar</path></configurationFile>
                <configurationFile><path>${root}/protocol/common/target/egoist-common-${project.version}.jar</path></configurationFile>
                <configurationFile><path>${root}/sim/target/egoist-sim-${project.version}.jar</path></configurationFile>
                <configurationFile><path>${root}/node/target/egoist-node-${project.version}.jar</path></configurationFile>
              </newVersions>
              <!-- japicmp forgets excluded types. Unless it finds them here, a class that implements one seems to have lost all its interfaces. -->
              <dependencies>
                <dependency><systemPath>${root}/protocol/target/egoist-protocol-${project.version}.jar</systemPath></dependency>
                <dependency><systemPath>${root}/protocol/common/target/egoist-common-${project.version}.jar</systemPath></dependency>
                <dependency><systemPath>${root}/sim/target/egoist-sim-${project.version}.jar</systemPath></dependency>
                <dependency><systemPath>${root}/node/target/egoist-node-${project.version}.jar</systemPath></dependency>
              </dependencies>
              <parameter>
                <skipPomModules>false</skipPomModules>
                <onlyModified>true</onlyModified>
                <breakBuildOnBinaryIncompatibleModifications>true</breakBuildOnBinaryIncompatibleModifications>
                <breakBuildOnSourceIncompatibleModifications>true</breakBuildOnSourceIncompatibleModifications>
                <ignoreMissingClasses>true</ignoreMissingClasses><!-- those of libraries -->
                <overrideCompatibilityChangeParameters>
                  <overrideCompatibilityChangeParameter><!-- giving an interface method a default body breaks no caller or implementation -->
                    <compatibilityChange>METHOD_ABSTRACT_NOW_DEFAULT</compatibilityChange>
                    <binaryCompatible>true</binaryCompatible>
                    <sourceCompatible>true</sourceCompatible>
                  </overrideCompatibilityChangeParameter>
                </overrideCompatibilityChangeParameters>
                <includes>
                  <include>${supported}</include>
                </includes>
                <excludes>
                  <exclude>@java.lang.Deprecated</exclude>
                  <exclude>@egoist.protocol.annotation.Internal</exclude>
                  <!-- The release did not support this type. These members still exist, but are now marked as internal. -->
                  <exclude>egoist.protocol.policy.Surroundings#onDemand(java.util.function.Supplier)</exclude>
                  <exclude>egoist.protocol.policy.Surroundings$Given</exclude>
                  <exclude>egoist.protocol.policy.Surroundings$Derived</exclude>
                  <!-- Removed since the release; protocol/docs/compatibility.md has the upgrade step. -->
                  <exclude>egoist.protocol.policy.WiringProblem#WiringProblem(int,int,egoist.protocol.metric.PathAlgebra,egoist.protocol.overlay.Overlay,int[],int[],int[],int[],egoist.protocol.overlay.Wiring,long)</exclude>
                  <exclude>egoist.protocol.policy.WiringProblem#WiringProblem(int,int,egoist.protocol.metric.PathAlgebra,egoist.protocol.overlay.Overlay,int[],int[],int[],int[],egoist.protocol.overlay.Wiring,long,egoist.protocol.policy.Memory)</exclude>
                  <exclude>egoist.protocol.policy.WiringProblem#WiringProblem(int,int,egoist.protocol.metric.PathAlgebra,egoist.protocol.overlay.Overlay,int[],int[],int[],int[],int[],egoist.protocol.overlay.Wiring,long,egoist.protocol.policy.Memory)</exclude>
                  <exclude>egoist.protocol.policy.WiringProblem#WiringProblem(int,int,egoist.protocol.metric.PathAlgebra,egoist.protocol.overlay.Overlay,int[],int[],int[],int[],int[],egoist.protocol.overlay.Wiring,long,egoist.protocol.policy.Memory,long)</exclude>
                </excludes>
              </parameter>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>cmp</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile><!-- builds and tests the example of the manual with the artifacts as they were installed -->
      <id>library</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-invoker-plugin</artifactId>
            <version>3.9.1</version>
            <executions>
              <execution>
                <phase>install</phase>
                <goals>
                  <goal>run</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <projectsDirectory>${root}/scenarios/examples</projectsDirectory>
              <pomIncludes>
                <pomInclude>library/pom.xml</pomInclude>
              </pomIncludes>
              <cloneProjectsTo>${project.build.directory}/example</cloneProjectsTo>
              <goals>
                <goal>verify</goal>
              </goals>
              <properties>
                <egoist.version>${project.version}</egoist.version>
              </properties>
              <streamLogs>true</streamLogs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile><!-- the launcher, which writes manuals and completion, is a shell script; an archive names its commit, as git does in a checkout -->
      <id>unix</id>
      <activation>
        <os>
          <family>unix</family>
        </os>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution><!-- the assembly only adds files, so a deleted page would stay in the archive -->
                <id>empty-folder</id>
                <phase>initialize</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>rm</executable>
                  <arguments>
                    <argument>-rf</argument>
                    <argument>${folder}</argument>
                  </arguments>
                </configuration>
              </execution>
              <execution>
                <id>commit</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>sh</executable>
                  <arguments>
                    <argument>${root}/egoist</argument>
                    <argument>--commit</argument>
                  </arguments>
                  <outputFile>${folder}/lib/commit</outputFile>
                </configuration>
              </execution>
              <execution>
                <id>links</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${project.basedir}/unlink-sources</executable>
                  <arguments>
                    <argument>${folder}</argument>
                  </arguments>
                </configuration>
              </execution>
              <execution><!-- shows the table of contents at the top, with its links relative to that folder -->
                <id>contents</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>sed</executable>
                  <arguments>
                    <argument>-e</argument>
                    <argument>s|](|](.github/|g</argument>
                    <argument>-e</argument>
                    <argument>s|](\.github/\.\./|](|g</argument>
                    <argument>${root}/.github/SUMMARY.md</argument>
                  </arguments>
                  <outputFile>${folder}/MANUAL.md</outputFile>
                </configuration>
              </execution>
              <execution>
                <id>man</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${folder}/egoist</executable>
                  <arguments>
                    <argument>man</argument>
                    <argument>${folder}/man</argument>
                  </arguments>
                </configuration>
              </execution>
              <execution>
                <id>completion</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${folder}/egoist</executable>
                  <arguments>
                    <argument>completion</argument>
                  </arguments>
                  <outputFile>${folder}/completion/egoist</outputFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

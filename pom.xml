<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>egoist</groupId>
  <artifactId>egoist</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Egoist</name>
  <description>Selfish overlay networks: a best-response wiring core, a simulator and a live node</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
      <distribution>repo</distribution>
    </license>
  </licenses>

  <modules>
    <module>.format.pom.xml</module>
    <module>protocol</module>
    <module>protocol/common</module>
    <module>sim/engine</module>
    <module>sim/data</module>
    <module>sim/experiment</module>
    <module>sim/report</module>
    <module>sim</module>
    <module>sim/spark</module>
    <module>node/overlay</module>
    <module>node/streams</module>
    <module>node/messages</module>
    <module>node</module>
    <module>sim/live</module>
    <module>benchmarks</module>
    <module>node/packaging</module>
  </modules>

  <properties>
    <revision>0.20.0</revision><!-- the version of Egoist; VersionTest names the examples that repeat it -->
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <jmh.version>1.37</jmh.version>
    <elki.version>0.8.0</elki.version>
    <errorprone.version>2.42.0</errorprone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <immutables.version>2.12.3</immutables.version>
    <protobuf.version>4.36.2</protobuf.version>
    <jackson.version>3.2.4</jackson.version>
    <shade.skip>false</shade.skip><!-- the launcher builds sim/live while the simulator runs from its jar -->
    <!-- The jars of sim and node take in their parts, which the jars built on them then leave out. -->
    <parts.phase>package</parts.phase>
    <parts.merged>egoist:egoist-sim-*</parts.merged>
    <library.sources>false</library.sources>
    <library.sourcepath>${project.build.sourceDirectory}</library.sourcepath><!-- sim and node add those of their parts -->
    <checks.phase>validate</checks.phase><!-- "none" saves the time to load a plugin, which skipping it does not -->
    <modes.phase>prepare-package</modes.phase>
    <!-- The phase test skips the modules without quick tests: benchmarks, sim/spark and the archive. -->
    <late.compile.phase>prepare-package</late.compile.phase>
    <late.test-compile.phase>pre-integration-test</late.test-compile.phase>
    <late.test.phase>integration-test</late.test.phase>
    <spark.version>4.2.0</spark.version>
    <!-- The default tests are short: the optimizing JIT compiler costs them more CPU time than it saves. Heavy profiles use it. -->
    <test.argLine>-Xmx2g -XX:MetaspaceSize=256m -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=160m -XX:+UseSerialGC -XX:MaxTenuringThreshold=1 -Xms600m -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages</test.argLine>
    <test.agent/>
    <test.groups/>
    <!-- Tags that the default run excludes. The profile of a tag sets its property to "none", so that profiles can be combined. -->
    <test.exclude.experiment>experiment</test.exclude.experiment>
    <test.exclude.live>live</test.exclude.live>
    <test.exclude.public-data>public-data</test.exclude.public-data>
    <test.exclude.scripts>scripts</test.exclude.scripts>
    <!-- The phase test leaves the tests tagged "slow" to verify. A build that selects tests by tag or name runs both tiers in the phase test. -->
    <test.exclude.slow>slow</test.exclude.slow>
    <test.slow.phase>integration-test</test.slow.phase>
    <test.slow.groups>slow</test.slow.groups><!-- .ci/run splits this tier by the tag "long" -->
    <test.excluded>${test.exclude.experiment},${test.exclude.live},${test.exclude.public-data},${test.exclude.scripts}</test.excluded>
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile><!-- in target/surefire-reports; profiles that print figures turn it off -->
    <!-- Test classes run on threads of one JVM, because each JVM has to load and compile the code again. -->
    <test.forks>1</test.forks>
    <test.parallel>true</test.parallel>
    <test.node.forks>4</test.node.forks><!-- tests of real nodes count threads and read the log, and mostly wait for timers -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests><!-- -Dtest=NAME also reaches the modules that the test's module needs -->
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-codec-mqtt</artifactId>
        <version>4.2.21.Final</version>
        <exclusions>
          <exclusion>
            <groupId>io.netty</groupId>
            <artifactId>netty-resolver</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>egoist</groupId>
        <artifactId>egoist-protocol</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>egoist</groupId>
        <artifactId>egoist-common</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>egoist</groupId>
        <artifactId>egoist-sim</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency><!-- graphs as everyone knows them: the definition the primitive kernels are tested against, reports, flows -->
        <groupId>org.jgrapht</groupId>
        <artifactId>jgrapht-core</artifactId>
        <version>1.5.3</version>
      </dependency>
      <dependency><!-- writes overlays as GraphML -->
        <groupId>org.jgrapht</groupId>
        <artifactId>jgrapht-io</artifactId>
        <version>1.5.3</version>
      </dependency>
      <dependency><!-- reads spreadsheets row by row, in an eighth of the size of Apache POI -->
        <groupId>org.dhatim</groupId>
        <artifactId>fastexcel-reader</artifactId>
        <version>0.20.2</version>
      </dependency>
      <dependency><!-- reads gzip and, unlike the JDK, notices a damaged later member -->
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-compress</artifactId>
        <version>1.28.0</version>
      </dependency>
      <dependency><!-- ends a stream after a number of bytes -->
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>2.20.0</version>
      </dependency>
      <dependency><!-- distributions, confidence intervals and tests of significance -->
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-math3</artifactId>
        <version>3.6.1</version>
      </dependency>
      <dependency><!-- @Nullable and @NullMarked, read by NullAway -->
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>1.0.1</version>
      </dependency>
      <dependency><!-- @Value.Builder generates the builders that copy records; only the compiler needs it -->
        <groupId>org.immutables</groupId>
        <artifactId>value-annotations</artifactId>
        <version>${immutables.version}</version>
        <scope>provided</scope>
      </dependency>
      <dependency><!-- @GuardedBy, checked by Error Prone; not needed at run time -->
        <groupId>com.google.errorprone</groupId>
        <artifactId>error_prone_annotations</artifactId>
        <version>${errorprone.version}</version>
        <scope>provided</scope>
      </dependency>
      <dependency><!-- wire format: documented, evolvable, no parser of our own -->
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency><!-- command line: help, completion, "did you mean" -->
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>4.7.7</version>
      </dependency>
      <dependency><!-- YAML to nodes that know their line and column -->
        <groupId>org.snakeyaml</groupId>
        <artifactId>snakeyaml-engine</artifactId>
        <version>3.0.1</version>
      </dependency>
      <dependency><!-- JSON trees for the schema, the manifest and JSON output -->
        <groupId>tools.jackson.core</groupId>
        <artifactId>jackson-databind</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency><!-- JSON Schema 2020-12: tests hold our checks against the schema editors use -->
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>3.0.9</version>
      </dependency>
      <dependency><!-- Levenshtein distance for "did you mean" -->
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-text</artifactId>
        <version>1.15.0</version>
      </dependency>
      <dependency><!-- RFC 4180 CSV, written and read -->
        <groupId>de.siegmar</groupId>
        <artifactId>fastcsv</artifactId>
        <version>4.4.0</version>
      </dependency>
      <dependency><!-- the charts of report.html, inlined into it -->
        <groupId>org.webjars</groupId>
        <artifactId>echarts</artifactId>
        <version>5.5.0</version>
      </dependency>
      <dependency><!-- the figure of the benchmarks -->
        <groupId>org.knowm.xchart</groupId>
        <artifactId>xchart</artifactId>
        <version>4.0.3</version>
      </dependency>
      <dependency><!-- figures as SVG files -->
        <groupId>de.erichseifert.vectorgraphics2d</groupId>
        <artifactId>VectorGraphics2D</artifactId>
        <version>0.13</version>
      </dependency>
      <dependency><!-- figures as PDF files, with the font in them; that font draws the others too -->
        <groupId>org.apache.pdfbox</groupId>
        <artifactId>pdfbox</artifactId>
        <version>3.0.8</version>
      </dependency>
      <dependency><!-- draws into pages of pdfbox -->
        <groupId>de.rototor.pdfbox</groupId>
        <artifactId>graphics2d</artifactId>
        <version>3.0.3</version>
      </dependency>
      <dependency><!-- looks at report.html in a real browser -->
        <groupId>org.seleniumhq.selenium</groupId>
        <artifactId>selenium-chrome-driver</artifactId>
        <version>4.52.0</version>
      </dependency>
      <dependency><!-- checkpoints of a simulation: writes object graphs without a line in the classes written; package of its own, beside Spark's -->
        <groupId>com.esotericsoftware.kryo</groupId>
        <artifactId>kryo5</artifactId>
        <version>5.6.2</version>
      </dependency>
      <dependency><!-- sweeps on a cluster; never in our jars, a cluster has it -->
        <groupId>org.apache.spark</groupId>
        <artifactId>spark-core_2.13</artifactId>
        <version>${spark.version}</version>
        <scope>provided</scope>
        <exclusions>
          <exclusion><!-- a state store for streams, 62 MB -->
            <groupId>org.rocksdb</groupId>
            <artifactId>rocksdbjni</artifactId>
          </exclusion>
          <exclusion><!-- collations of SQL, 14 MB -->
            <groupId>com.ibm.icu</groupId>
            <artifactId>icu4j</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency><!-- logging interface; networknt and the node log through it -->
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>2.0.20</version>
      </dependency>
      <dependency><!-- coverage-guided fuzzing of everything that parses what others wrote; run as a process by a test -->
        <groupId>com.code-intelligence</groupId>
        <artifactId>jazzer</artifactId>
        <version>0.30.0</version>
      </dependency>
      <dependency><!-- X.509 certificates, which the JDK can read but not write, and the fastest Ed25519 on the JVM -->
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>1.86</version>
      </dependency>
      <dependency><!-- the simulator prints its own messages; silences library logging -->
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-nop</artifactId>
        <version>2.0.20</version>
      </dependency>
      <dependency><!-- the node's log: levels, JSON lines, filters -->
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>1.5.38</version>
      </dependency>
      <dependency><!-- the node's metrics in the text format of Prometheus, histograms and the JVM's own among them -->
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-prometheus</artifactId>
        <version>1.17.2</version>
      </dependency>
      <dependency><!-- micro-benchmarks, never on the product's class path -->
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency><!-- the fastest published k-medoids, to be measured against; benchmarks only -->
        <groupId>io.github.elki-project</groupId>
        <artifactId>elki-clustering</artifactId>
        <version>${elki.version}</version>
        <exclusions>
          <exclusion><!-- 24 MB in a version range, used by none of its classes we call -->
            <groupId>it.unimi.dsi</groupId>
            <artifactId>fastutil</artifactId>
          </exclusion>
          <exclusion><!-- a version range, too -->
            <groupId>net.jafama</groupId>
            <artifactId>jafama</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency><!-- what ELKI looks up at run time to number objects -->
        <groupId>io.github.elki-project</groupId>
        <artifactId>elki-core-dbids-int</artifactId>
        <version>${elki.version}</version>
        <exclusions>
          <exclusion><!-- 24 MB in a version range, used by none of its classes we call -->
            <groupId>it.unimi.dsi</groupId>
            <artifactId>fastutil</artifactId>
          </exclusion>
          <exclusion><!-- a version range, too -->
            <groupId>net.jafama</groupId>
            <artifactId>jafama</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency><!-- tests -->
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>6.1.3</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency><!-- dependency rules as tests -->
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>1.5.0</version>
      </dependency>
      <dependency><!-- a file system with the access lists of Windows, for tests on any system -->
        <groupId>com.google.jimfs</groupId>
        <artifactId>jimfs</artifactId>
        <version>1.3.1</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.immutables</groupId>
      <artifactId>value-annotations</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile><!-- ./mvnw -Panalysis test-compile: the format, compiler warnings, Error Prone and NullAway -->
      <id>analysis</id>
      <properties>
        <late.compile.phase>compile</late.compile.phase>
        <late.test-compile.phase>test-compile</late.test-compile.phase>
      </properties>
      <build>
        <directory>target/analysis</directory><!-- classes of another build would be up to date and escape the analysis -->
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <showWarnings>true</showWarnings>
              <compilerArgs>
                <arg>-Xlint:all,-processing,-serial,-classfile,-options</arg>
                <arg>-Werror</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <!-- InvalidBlockTag rejects the standard Javadoc tag @hidden on types. -->
                <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/analysis/generated-.*/.* -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=egoist -XepOpt:NullAway:UnannotatedSubPackages=egoist.protocol.wire,egoist.node.wire -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Spec -Xep:InvalidBlockTag:OFF -Xep:MissingSummary:OFF -Xep:StringSplitter:OFF -Xep:EnumOrdinal:OFF -Xep:InlineMeSuggester:OFF -Xep:ArrayRecordComponent:OFF -Xep:NarrowCalculation:OFF -Xep:StatementSwitchToExpressionSwitch:OFF</arg>
              </compilerArgs>
              <annotationProcessorPaths combine.children="append">
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.self="override">
                    <arg>-Xlint:all,-processing,-serial,-classfile,-options</arg>
                    <arg>-Werror</arg>
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/analysis/generated-.*/.* -Xep:NullAway:OFF -Xep:MissingSummary:OFF -Xep:StringSplitter:OFF -Xep:EnumOrdinal:OFF -Xep:ArrayRecordComponent:OFF -Xep:NarrowCalculation:OFF -Xep:StatementSwitchToExpressionSwitch:OFF</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile><!-- -Dquick, the launcher's build: the programs alone -->
      <id>quick</id>
      <activation>
        <property>
          <name>quick</name>
        </property>
      </activation>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <checks.phase>none</checks.phase>
        <modes.phase>none</modes.phase>
        <parts.phase>none</parts.phase>
        <parts.merged>none</parts.merged>
      </properties>
      <build>
        <directory>target/quick</directory><!-- the launcher may build while tests are running -->
      </build>
    </profile>
    <profile><!-- tests that are skipped need not be compiled -->
      <id>skip-tests</id>
      <activation>
        <property>
          <name>skipTests</name>
          <value>true</value>
        </property>
      </activation>
      <properties>
        <maven.test.skip>true</maven.test.skip>
      </properties>
    </profile>
    <profile><!-- ./mvnw -Pincremental test -Dtest=...: Eclipse's compiler recompiles a changed file and what depends on the change, where javac recompiles whole modules -->
      <id>incremental</id>
      <properties>
        <checks.phase>none</checks.phase>
      </properties>
      <build>
        <directory>target/incremental/target</directory><!-- apart from the classes of javac; ArchUnit recognizes tests by "target/test-classes" -->
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-compile</id>
                <phase>none</phase>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>io.takari.maven.plugins</groupId>
            <artifactId>takari-lifecycle-plugin</artifactId>
            <version>2.4.0</version>
            <configuration>
              <compilerId>jdt</compilerId>
              <source>${maven.compiler.release}</source>
              <parameters>true</parameters>
            </configuration>
            <executions>
              <execution>
                <id>main</id>
                <goals>
                  <goal>compile</goal>
                </goals>
                <configuration>
                  <proc>proc</proc>
                  <processorpath>
                    <processor>
                      <groupId>org.immutables</groupId>
                      <artifactId>value</artifactId>
                      <version>${immutables.version}</version>
                    </processor>
                  </processorpath>
                </configuration>
              </execution>
              <execution>
                <id>test</id>
                <goals>
                  <goal>testCompile</goal>
                </goals>
                <configuration>
                  <proc>none</proc>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile><!-- ./mvnw verify -Pslow: only what verify adds to ./mvnw test -->
      <id>slow</id>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-surefire-plugin</artifactId>
              <executions>
                <execution>
                  <id>default-test</id>
                  <configuration>
                    <skip>true</skip>
                  </configuration>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile><!-- ./mvnw verify -Pexperiments: the heavy tests alone, tagged "experiment" -->
      <id>experiments</id>
      <properties>
        <test.groups>experiment</test.groups>
        <test.exclude.slow>none</test.exclude.slow>
        <test.slow.phase>none</test.slow.phase>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <test.exclude.experiment>none</test.exclude.experiment>
        <test.argLine>-Xmx2g</test.argLine>
        <test.parallel>false</test.parallel>
      </properties>
    </profile>
    <profile><!-- ./mvnw verify -Pthorough: the default tests, with all seeds of the randomized ones -->
      <id>thorough</id>
      <properties>
        <test.argLine>-Xmx2g -Degoist.thorough=true</test.argLine>
      </properties>
    </profile>
    <profile><!-- ./mvnw verify -Pcoverage: writes target/site/jacoco in each module -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.16</version>
            <executions>
              <execution>
                <id>agent</id>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
                <configuration>
                  <propertyName>test.agent</propertyName>
                  <includes>
                    <include>egoist.*</include>
                  </includes>
                </configuration>
              </execution>
              <execution>
                <id>report</id>
                <goals>
                  <goal>report</goal>
                </goals>
                <configuration>
                  <excludes>
                    <exclude>**/wire/*</exclude><!-- generated -->
                    <exclude>**/jmh_generated/*</exclude>
                  </excludes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile><!-- ./mvnw verify -Presults -pl sim -am: runs the commands of the findings and compares them with their tables -->
      <id>results</id>
      <properties>
        <test.groups>results</test.groups>
        <test.exclude.slow>none</test.exclude.slow>
        <test.slow.phase>none</test.slow.phase>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <test.argLine>-Xmx2g -Degoist.results=run</test.argLine>
        <test.parallel>false</test.parallel>
      </properties>
    </profile>
    <profile><!-- ./mvnw verify -Plive: the tests tagged "live", which use real time and processes and need an idle machine -->
      <id>live</id>
      <properties>
        <test.groups>live</test.groups>
        <test.exclude.slow>none</test.exclude.slow>
        <test.slow.phase>none</test.slow.phase>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <test.exclude.live>none</test.exclude.live>
        <test.parallel>false</test.parallel>
        <test.forks>2</test.forks>
      </properties>
    </profile>
    <profile><!-- ./mvnw test -Pscripts -pl sim/live -am: the slow tests of policies and measures in Python -->
      <id>scripts</id>
      <properties>
        <test.groups>scripts</test.groups>
        <test.exclude.slow>none</test.exclude.slow>
        <test.slow.phase>none</test.slow.phase>
        <test.exclude.scripts>none</test.exclude.scripts>
      </properties>
    </profile>
    <profile><!-- ./mvnw verify -Ppublic-data -Degoist.public-data=/absolute/folder: the tests that need third-party data -->
      <id>public-data</id>
      <properties>
        <test.groups>public-data</test.groups>
        <test.exclude.slow>none</test.exclude.slow>
        <test.slow.phase>none</test.slow.phase>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <test.exclude.public-data>none</test.exclude.public-data>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>public-data</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <failFast>true</failFast>
                  <rules>
                    <requireProperty>
                      <property>egoist.public-data</property>
                      <message>Name the folder of third-party data with -Degoist.public-data=FOLDER; see .github/testing.md.</message>
                      <regex>(/|[A-Za-z]:).*</regex>
                      <regexMessage>egoist.public-data must be an absolute path, because each module runs its tests in its own folder.</regexMessage>
                    </requireProperty>
                    <requireFilesExist>
                      <files>
                        <file>${egoist.public-data}/data</file>
                      </files>
                      <message>egoist.public-data must name a folder with the layout described in .github/testing.md.</message>
                    </requireFilesExist>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile><!-- -Dtest=NAME finds a test of either tier, and shows what it prints -->
      <id>either-tier</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <late.compile.phase>compile</late.compile.phase>
        <late.test-compile.phase>test-compile</late.test-compile.phase>
        <late.test.phase>test</late.test.phase>
        <test.exclude.slow>none</test.exclude.slow>
        <test.slow.phase>none</test.slow.phase>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
      </properties>
    </profile>
    <profile><!-- -Dtest=NAME may match nothing in a module, but must match a test in the whole build -->
      <id>named-tests</id>
      <activation>
        <os>
          <family>unix</family>
        </os>
        <property>
          <name>test</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>named-tests</id>
                <phase>${test.check.phase}</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <skip>${maven.test.skip}</skip>
                  <executable>sh</executable>
                  <arguments>
                    <argument>${maven.multiModuleProjectDirectory}/.mvn/named-tests.sh</argument>
                    <argument>${test.build}</argument>
                    <argument>${project.build.directory}/surefire-reports</argument>
                    <argument>modules: ${session.projects}</argument>
                    <argument>${test}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <systemPropertyVariables>
                <egoist.test.build>${test.build}</egoist.test.build><!-- tells this build's reports from older ones -->
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
      <properties>
        <test.build>build-${session.startTime.time}</test.build>
        <test.check.phase>test</test.check.phase>
      </properties>
    </profile>
    <profile><!-- jars hold the modes of files, which must not depend on the umask of the clone and the build -->
      <id>modes</id>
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
              <execution>
                <id>modes</id>
                <phase>${modes.phase}</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>sh</executable>
                  <arguments>
                    <argument>-c</argument>
                    <argument>[ ! -d "$0" ] || chmod -R u=rwX,go=rX "$0"</argument>
                    <argument>${project.build.outputDirectory}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile><!-- ./mvnw -Plibrary -DskipTests install: with sources and documentation, as repositories want artifacts -->
      <id>library</id>
      <properties>
        <library.sources>true</library.sources>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.3.1</version>
            <executions>
              <execution>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin><!-- sets "supported.sources" to the source files of the supported types -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>supported-types</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <loadfile property="supported.sources" srcFile="${maven.multiModuleProjectDirectory}/protocol/docs/supported-types.txt">
                      <filterchain>
                        <tokenfilter delimOutput=",">
                          <containsregex pattern="^egoist\."/>
                          <replacestring from="." to="/"/>
                          <replaceregex pattern="$" replace=".java"/>
                        </tokenfilter>
                        <replaceregex pattern=",$" replace=""/>
                      </filterchain>
                    </loadfile>
                  </target>
                  <exportAntProperties>true</exportAntProperties>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <executions>
              <execution>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <notimestamp>true</notimestamp>
              <sourcepath>${library.sourcepath}</sourcepath>
              <sourceFileIncludes>${supported.sources}</sourceFileIncludes>
              <!-- The module's other types come from its jar: javadoc 17 crashes if it has to find them among the sources. -->
              <legacyMode>true</legacyMode>
              <additionalDependencies>
                <additionalDependency>
                  <groupId>${project.groupId}</groupId>
                  <artifactId>${project.artifactId}</artifactId>
                  <version>${project.version}</version>
                </additionalDependency>
              </additionalDependencies>
              <doclint>all,-missing</doclint>
              <quiet>true</quiet>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <excludes>
          <exclude>**/version.properties</exclude>
        </excludes>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
        <includes>
          <include>**/version.properties</include>
        </includes>
      </resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
        </includes>
      </resource>
    </resources>

    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.3.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.4.2</version>
          <configuration>
            <archive>
              <addMavenDescriptor>false</addMavenDescriptor><!-- it is beside the jar in a repository, and its mode follows the umask -->
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
              <manifestEntries>
                <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
              </manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.21.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <argLine>@{test.agent} ${test.argLine}</argLine>
            <forkCount>${test.forks}</forkCount>
            <runOrder>alphabetical</runOrder><!-- the same on every file system, and starts the node's longest tests early -->
            <properties>
              <configurationParameters>
                junit.jupiter.execution.parallel.enabled=${test.parallel}
                junit.jupiter.execution.parallel.mode.classes.default=concurrent
                junit.jupiter.execution.parallel.config.executor-service=worker_thread_pool
                junit.jupiter.execution.parallel.config.strategy=fixed
                junit.jupiter.execution.parallel.config.fixed.parallelism=3
              </configurationParameters>
            </properties>
            <groups>${test.groups}</groups>
            <excludedGroups>${test.excluded},${test.exclude.slow}</excludedGroups>
            <!-- The tests' key stores need no protection, and the JDK's 10,000 rounds would dominate tests of certificates. -->
            <systemPropertyVariables>
              <keystore.pkcs12.keyPbeIterationCount>1</keystore.pkcs12.keyPbeIterationCount>
              <keystore.pkcs12.certPbeIterationCount>1</keystore.pkcs12.certPbeIterationCount>
              <keystore.pkcs12.macIterationCount>1</keystore.pkcs12.macIterationCount>
            </systemPropertyVariables>
            <trimStackTrace>false</trimStackTrace>
            <environmentVariables>
              <EGOIST_DATA_MIRROR>off</EGOIST_DATA_MIRROR><!-- no test downloads a data set by accident -->
            </environmentVariables>
          </configuration>
          <executions>
            <execution>
              <id>slow-tests</id>
              <phase>${test.slow.phase}</phase>
              <goals>
                <goal>test</goal>
              </goals>
              <configuration>
                <groups>${test.slow.groups}</groups>
                <excludedGroups>${test.excluded}</excludedGroups>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.1.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
          <configuration>
            <skip>${shade.skip}</skip>
            <createDependencyReducedPom>false</createDependencyReducedPom>
            <outputDirectory>${project.basedir}/target</outputDirectory><!-- where the launcher looks, also after a quick build -->
            <filters>
              <filter>
                <artifact>*:*</artifact>
                <excludes>
                  <exclude>META-INF/*.SF</exclude>
                  <exclude>META-INF/*.DSA</exclude>
                  <exclude>META-INF/*.RSA</exclude>
                  <exclude>META-INF/DEPENDENCIES</exclude>
                  <exclude>META-INF/MANIFEST.MF</exclude>
                  <exclude>META-INF/maven/*/*/pom.xml</exclude>
                  <exclude>META-INF/versions/*/OSGI-INF/**</exclude>
                  <exclude>META-INF/versions/*/module-info.class</exclude>
                  <exclude>module-info.class</exclude>
                </excludes>
              </filter>
              <filter><!-- the parts of sim and node repeat its licence -->
                <artifact>egoist:egoist-*-*</artifact>
                <excludes>
                  <exclude>META-INF/LICENSE</exclude>
                </excludes>
              </filter>
            </filters>
            <transformers>
              <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
              <!-- concatenates the licence and notice files of the libraries -->
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                <resource>META-INF/LICENSE</resource>
              </transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                <resource>META-INF/LICENSE.txt</resource>
              </transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                <resource>META-INF/LICENSE.md</resource>
              </transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                <resource>META-INF/NOTICE</resource>
              </transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                <resource>META-INF/NOTICE.txt</resource>
              </transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                <resource>META-INF/notices.txt</resource>
                <file>${maven.multiModuleProjectDirectory}/node/packaging/notices.txt</file>
              </transformer>
            </transformers>
          </configuration>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>3.10.2</version>
          <configuration>
            <protocVersion>${protobuf.version}</protocVersion>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.pitest</groupId>
          <artifactId>pitest-maven</artifactId>
          <version>1.30.0</version>
          <dependencies>
            <dependency>
              <groupId>org.pitest</groupId>
              <artifactId>pitest-junit5-plugin</artifactId>
              <version>1.2.3</version>
            </dependency>
          </dependencies>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.6.3</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin><!-- Plugins of one phase run in this order. The archive needs this one first, also if a profile names it. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <compilerArgs>
            <arg>-XDstringConcat=inline</arg><!-- linking each concatenation at its first use slows down short commands -->
          </compilerArgs>
          <annotationProcessorPaths>
            <path>
              <groupId>org.immutables</groupId>
              <artifactId>value</artifactId>
              <version>${immutables.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <proc>none</proc><!-- tests have no generated code, and each round of processing enters all sources again -->
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><!-- writes the version into the poms that are installed, because Maven 3 does not resolve it for their users -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.7.3</version>
        <executions>
          <execution>
            <id>flatten</id>
            <phase>verify</phase><!-- the last phase before install, which the launcher's build does not reach -->
            <goals>
              <goal>flatten</goal>
            </goals>
            <configuration>
              <flattenMode>resolveCiFriendliesOnly</flattenMode>
              <updatePomFile>true</updatePomFile>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <id>enforce</id>
            <phase>${checks.phase}</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.8.7,)</version>
                  <message>This build needs Maven 3.8.7 or newer; ./mvnw fetches a suitable version.</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
                <requirePluginVersions/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

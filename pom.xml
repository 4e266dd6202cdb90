<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.kserf</groupId>
  <artifactId>kserf</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Kserf</name>
  <description>Serf for Kubernetes: gossip membership, failure detection, events and queries.</description>
  <url>https://github.com/kserf/kserf</url>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The Kserf authors</name>
    </developer>
  </developers>
  <scm child.scm.connection.inherit.append.path="false" child.scm.url.inherit.append.path="false">
    <url>https://github.com/kserf/kserf</url>
    <connection>scm:git:https://github.com/kserf/kserf.git</connection>
  </scm>

  <!-- Maven builds one module per CPU at a time, in this order, so modules that others depend on come first. -->
  <modules>
    <module>testing/binaries</module>
    <module>agent/swim</module>
    <module>agent/serf</module>
    <module>agent/rpc</module>
    <module>agent/node</module>
    <module>agent/spectator</module>
    <module>agent/connections</module>
    <module>agent/reloader</module>
    <module>agent/daemon</module>
    <module>agent/cli</module>
    <module>agent/app</module>
    <module>crds</module>
    <module>agent/testing/simulation</module>
    <module>operator/common</module>
    <module>operator/healing</module>
    <module>operator</module>
    <module>agent/integrations/discovery</module>
    <module>agent/integrations/stork</module>
    <module>agent/integrations/spring</module>
    <module>deploy/local/kubelet</module>
    <module>operator/integration</module>
    <module>agent/testing/interop</module>
    <module>charts</module>
  </modules>

  <properties>
    <!-- The version of every artifact. deploy/release/set-version changes it here and in the manifests. -->
    <revision>0.1.0-SNAPSHOT</revision>

    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>

    <!-- Skips building the AOT caches with agent/bin/kserf-aot, which takes a few seconds. -->
    <kserf.aot.skip>false</kserf.aot.skip>

    <quarkus.version>3.33.2</quarkus.version>
    <netty.version>4.1.141.Final</netty.version>
    <spring-boot.version>4.2.0</spring-boot.version>
    <spring-cloud.version>2026.0.0</spring-cloud.version>
    <spring-retry.version>2.0.12</spring-retry.version>
    <record-builder.version>52</record-builder.version>
    <helm-java.version>0.0.21</helm-java.version>

    <surefire.version>3.5.6</surefire.version>
    <dependency-plugin.version>3.9.0</dependency-plugin.version>
    <flatten.mode>resolveCiFriendliesOnly</flatten.mode>

    <!-- The tests' output goes to target/*-reports. .mvn/summarize turns the plugins' output into progress and totals. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <!-- Tests with the JUnit tag "full" run only with -Pfull. CONTRIBUTING.md says which tests need that tag. -->
    <excludedGroups>full</excludedGroups>

    <!-- Quarkus and JaCoCo add the options that they need. -->
    <argLine/>
    <!-- Test JVMs are short-lived and spend most of their time loading and compiling classes. -->
    <test.jvm.options>
      -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:MetaspaceSize=200m -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote
      -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -XX:-PrintWarnings --enable-native-access=ALL-UNNAMED
      --sun-misc-unsafe-memory-access=allow
    </test.jvm.options>
    <!-- Tests in virtual time need the C2 compiler. With less inlining it compiles in a third of the time. -->
    <test.virtual-time.options>
      -XX:+UseSerialGC -Xmn64m -XX:MaxInlineLevel=4 -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000 -XX:-DoEscapeAnalysis -XX:LoopOptsCount=5
      -XX:LoopUnrollLimit=0 -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -XX:-PrintWarnings --enable-native-access=ALL-UNNAMED
    </test.virtual-time.options>
    <!-- Agents that tests start are short-lived too, so they compile less. agent/bin/kserf-bench clears this property. -->
    <test.agent.options>-XX:TieredStopAtLevel=1 -XX:-AOTReplayTraining</test.agent.options>

    <!-- Where tests find the launcher, the binaries script and the manifests. -->
    <kserf.root>${maven.multiModuleProjectDirectory}</kserf.root>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- The first import wins. The Netty version in Quarkus's BOM lacks published security fixes. -->
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.quarkus.platform</groupId>
        <artifactId>quarkus-bom</artifactId>
        <version>${quarkus.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.quarkiverse.operatorsdk</groupId>
        <artifactId>quarkus-operator-sdk-bom</artifactId>
        <version>7.7.3</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>1.0.0</version>
      </dependency>
      <dependency>
        <groupId>org.msgpack</groupId>
        <artifactId>msgpack-core</artifactId>
        <version>0.9.12</version>
      </dependency>
      <dependency>
        <groupId>io.soabase.record-builder</groupId>
        <artifactId>record-builder-core</artifactId>
        <version>${record-builder.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.re2j</groupId>
        <artifactId>re2j</artifactId>
        <version>1.8</version>
      </dependency>
      <dependency>
        <groupId>org.seleniumhq.selenium</groupId>
        <artifactId>selenium-chrome-driver</artifactId>
        <version>4.55.0</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>3.27.7</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <!-- Version 1.10 prints unrelated text into every test log. -->
        <version>1.9.3</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>1.5.0</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>com.code-intelligence</groupId>
        <artifactId>jazzer-junit</artifactId>
        <version>0.30.0</version>
        <scope>test</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.14.1</version>
          <configuration>
            <parameters>true</parameters>
            <compilerArgs>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
              <!-- Linking string concatenation at run time would add 10% to the start time of the commands. -->
              <arg>-XDstringConcat=inline</arg>
              <arg>-Xlint:all,-classfile,-processing,-serial,-requires-automatic,-exports</arg>
              <arg>-Xdoclint:all,-missing</arg>
              <!-- Only these checks are enabled. The others took a fifth of the compile time, and most are for libraries that Kserf does not use. -->
              <arg>
                -Xplugin:ErrorProne -XepDisableAllChecks -XepExcludedPaths:.*/generated-.*/.*
                -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=io.kserf -XepOpt:NullAway:JSpecifyMode=true
                -Xep:UnusedMethod:ERROR -Xep:UnusedVariable:ERROR
                -Xep:ArrayEquals -Xep:ArrayHashCode -Xep:ArrayToString -Xep:BadShiftAmount -Xep:BoxedPrimitiveEquality -Xep:CheckReturnValue
                -Xep:CollectionIncompatibleType -Xep:ComparisonOutOfRange -Xep:ConditionalExpressionNumericPromotion -Xep:ConstantOverflow
                -Xep:DeadException -Xep:DeadThread -Xep:DuplicateMapKeys -Xep:EqualsHashCode -Xep:EqualsReference -Xep:FormatString
                -Xep:IdentityBinaryExpression -Xep:InfiniteRecursion -Xep:InvalidPatternSyntax -Xep:LossyPrimitiveCompare
                -Xep:ModifyingCollectionWithItself -Xep:NullTernary -Xep:OptionalEquality -Xep:OptionalMapUnusedValue -Xep:RandomModInteger
                -Xep:ReturnValueIgnored -Xep:SelfAssignment -Xep:SelfComparison -Xep:SelfEquals -Xep:StringBuilderInitWithChar
                -Xep:ThrowNull -Xep:TryFailThrowable -Xep:UnusedCollectionModifiedInPlace
              </arg>
            </compilerArgs>
            <annotationProcessorPaths>
              <path>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_core</artifactId>
                <version>2.52.0</version>
              </path>
              <path>
                <groupId>com.uber.nullaway</groupId>
                <artifactId>nullaway</artifactId>
                <version>0.14.3</version>
              </path>
            </annotationProcessorPaths>
          </configuration>
          <executions>
            <!-- Tests may pass null on purpose, so they are checked only for assertions that assert nothing. -->
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <!-- Tests use internal packages, so they compile and run on the class path. -->
                <useModulePath>false</useModulePath>
                <compilerArgs>
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                  <arg>-Xplugin:ErrorProne -XepDisableAllChecks -Xep:CheckReturnValue:ERROR -Xep:ReturnValueIgnored:ERROR</arg>
                </compilerArgs>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <trimStackTrace>true</trimStackTrace>
            <useModulePath>false</useModulePath>
            <argLine>@{argLine} ${test.jvm.options} -XX:+EnableDynamicAgentLoading -Djdk.attach.allowAttachSelf=true</argLine>
            <systemPropertyVariables>
              <kserf.root>${kserf.root}</kserf.root>
              <kserf.aot.skip>${kserf.aot.skip}</kserf.aot.skip>
              <kserf.excluded-tag>${excludedGroups}</kserf.excluded-tag>
              <jazzer.hooks>false</jazzer.hooks>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>io.quarkus.platform</groupId>
          <artifactId>quarkus-maven-plugin</artifactId>
          <version>${quarkus.version}</version>
          <extensions>true</extensions>
          <executions>
            <execution>
              <goals>
                <goal>build</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>io.smallrye</groupId>
          <artifactId>jandex-maven-plugin</artifactId>
          <version>3.5.3</version>
          <executions>
            <execution>
              <id>make-index</id>
              <goals>
                <goal>jandex</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>Kserf builds with a JDK 25 or newer. Run ./mvnw, which finds one among the installed JDKs, or set JAVA_HOME.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Writes the version into the POMs that are installed and published. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.1</version>
        <configuration>
          <flattenMode>${flatten.mode}</flattenMode>
          <outputDirectory>${project.build.directory}</outputDirectory>
        </configuration>
        <executions>
          <execution>
            <phase>process-resources</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>${surefire.version}</version>
        <configuration>
          <trimStackTrace>true</trimStackTrace>
          <useModulePath>false</useModulePath>
          <argLine>@{argLine} ${test.jvm.options}</argLine>
          <systemPropertyVariables>
            <kserf.root>${kserf.root}</kserf.root>
            <kserf.aot.skip>${kserf.aot.skip}</kserf.aot.skip>
            <kserf.excluded-tag>${excludedGroups}</kserf.excluded-tag>
          </systemPropertyVariables>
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
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <java>
            <includes>
              <include>src/*/java/**/*.java</include>
            </includes>
            <googleJavaFormat>
              <version>1.35.0</version>
            </googleJavaFormat>
          </java>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Runs every test that needs no kubelet: ./mvnw -Pfull verify. With -Dgroups=full, it runs only those that ./mvnw verify leaves out. -->
    <profile>
      <id>full</id>
      <properties>
        <excludedGroups/>
      </properties>
      <modules>
        <module>agent/testing/benchmarks</module>
        <module>agent/integrations/examples</module>
        <module>agent/integrations/examples/quarkus</module>
        <module>agent/integrations/examples/spring</module>
      </modules>
    </profile>
    <!-- Reports which code of each module its own tests run, in target/site/jacoco: ./mvnw -Pcoverage verify -->
    <profile>
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.14</version>
            <configuration>
              <includes>io/kserf/**</includes>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>prepare-agent</goal>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!--
      The generators of CRDs, roles and reference pages are in src/generator/java. They are compiled with the tests, which compare their
      output with the committed files, so neither they nor their libraries are released.
    -->
    <profile>
      <id>generators</id>
      <activation>
        <file>
          <exists>src/generator/java</exists>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <version>3.6.1</version>
            <executions>
              <execution>
                <goals>
                  <goal>add-test-source</goal>
                </goals>
                <configuration>
                  <sources>src/generator/java</sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!--
      Publishes the libraries on Maven Central, signed with the key in MAVEN_GPG_KEY:
      ./mvnw -Pcentral -pl testing/binaries,agent/swim,agent/serf,agent/rpc,agent/node,... deploy -DskipTests [-Dcentral.skip=true]
      With central.skip, the artifacts are built and signed but not uploaded.
    -->
    <profile>
      <id>central</id>
      <properties>
        <flatten.mode>ossrh</flatten.mode>
        <central.skip>false</central.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.4.0</version>
            <executions>
              <execution>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <doclint>all,-missing</doclint>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <configuration>
              <signer>bc</signer>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.sonatype.central</groupId>
            <artifactId>central-publishing-maven-plugin</artifactId>
            <version>0.12.0</version>
            <extensions>true</extensions>
            <configuration>
              <autoPublish>true</autoPublish>
              <excludeArtifacts>kserf-binaries</excludeArtifacts>
              <skipPublishing>${central.skip}</skipPublishing>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!--
      Builds the native executables agent/app/target/kserf and operator/target/kserf-operator. GRAALVM_HOME must be a GraalVM or Mandrel
      for Java 25:
      ./mvnw -Pnative -pl agent/app,operator -am package -DskipTests
    -->
    <profile>
      <id>native</id>
      <properties>
        <kserf.aot.skip>true</kserf.aot.skip>
        <quarkus.native.enabled>true</quarkus.native.enabled>
        <quarkus.native.container-build>false</quarkus.native.container-build>
        <!-- The default requires AVX2 or ARMv8.1, which many virtual machines and small boards lack. AES instructions are detected at run time. -->
        <quarkus.native.march>compatibility</quarkus.native.march>
        <!-- By default SIGUSR1 writes a heap dump, but the agent uses that signal to print its metrics. -->
        <quarkus.native.monitoring>none</quarkus.native.monitoring>
        <!-- Reduces the file size: less inlining, less padding between methods, a coarser code index, and no archive file systems. -->
        <native.size>-Os,-H:MaxNodesInTrivialMethod=10,-H:MaxNodesInTrivialLeafMethod=20,-H:CodeAlignment=4,-H:CodeInfoIndexGranularity=1024,-H:-AddAllFileSystemProviders</native.size>
        <!-- Only libc is linked dynamically. The locale of the build sets the encoding of paths. SIGQUIT prints a thread dump. -->
        <native.options>--static-nolibc,-ELC_ALL=C.UTF-8,--enable-monitoring=threaddump,-H:+UnlockExperimentalVMOptions,${native.size}</native.options>
        <quarkus.package.jar.enabled>false</quarkus.package.jar.enabled>
        <quarkus.package.jar.aot.enabled>false</quarkus.package.jar.aot.enabled>
        <quarkus.package.jar.add-runner-suffix>false</quarkus.package.jar.add-runner-suffix>
      </properties>
    </profile>
    <!--
      Builds the container images from the Dockerfile into deploy/images/target and tests them; see docs/reference/images.md:
      ./mvnw -Pimages -pl deploy/images -am verify
    -->
    <profile>
      <id>images</id>
      <properties>
        <excludedGroups/>
      </properties>
      <modules>
        <module>deploy/images</module>
      </modules>
    </profile>
    <!--
      Builds Debian and Fedora packages of the agent, with a Java runtime, into deploy/packages/target; see docs/reference/images.md:
      ./mvnw -Ppackages -pl deploy/packages -am package
      With verify, the package is tested on a fresh Debian system. The tests of other modules are skipped.
    -->
    <profile>
      <id>packages</id>
      <properties>
        <skipTests>true</skipTests>
        <excludedGroups/>
        <kserf.aot.skip>true</kserf.aot.skip>
      </properties>
      <modules>
        <module>deploy/packages</module>
      </modules>
    </profile>
    <!--
      Tests the images of this build on a real cluster whose nodes lose power and links, and skips all other tests:
      ./mvnw -Pe2e -pl testing/e2e -am verify [-De2e=k3s] [-De2e=kubeconfig]
      This needs Linux and root, or an existing cluster: see testing/e2e/README.md.
    -->
    <profile>
      <id>e2e</id>
      <properties>
        <skipTests>true</skipTests>
        <excludedGroups/>
        <kserf.aot.skip>true</kserf.aot.skip>
      </properties>
      <modules>
        <module>deploy/images</module>
        <module>testing/e2e</module>
      </modules>
    </profile>
  </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.kserf</groupId>
    <artifactId>kserf</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>kserf-app</artifactId>
  <name>Kserf: the program kserf</name>

  <dependencies>
    <dependency>
      <groupId>io.kserf</groupId>
      <artifactId>kserf-connections</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.kserf</groupId>
      <artifactId>kserf-daemon</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.kserf</groupId>
      <artifactId>kserf-cli</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.graalvm.sdk</groupId>
      <artifactId>nativeimage</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.kserf</groupId>
      <artifactId>kserf-binaries</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kserf</groupId>
      <artifactId>kserf-rpc</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kserf</groupId>
      <artifactId>kserf-daemon</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kserf</groupId>
      <artifactId>kserf-cli</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.msgpack</groupId>
      <artifactId>msgpack-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <environmentVariables>
            <KSERF_JAVA_OPTS>${test.agent.options}</KSERF_JAVA_OPTS>
          </environmentVariables>
          <systemPropertyVariables>
            <java.util.logging.manager>org.jboss.logmanager.LogManager</java.util.logging.manager>
            <kserf.version>${project.version}</kserf.version>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>io.quarkus.platform</groupId>
        <artifactId>quarkus-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Builds the AOT caches from training runs, after Quarkus has built the application. -->
    <profile>
      <id>aot</id>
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
                <id>build-aot-caches</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${project.basedir}/../bin/kserf-aot</executable>
                  <environmentVariables>
                    <KSERF_APP>${project.build.directory}/quarkus-app</KSERF_APP>
                    <JAVA_HOME>${java.home}</JAVA_HOME>
                  </environmentVariables>
                  <skip>${kserf.aot.skip}</skip>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!--
      Builds a native executable. GRAALVM_HOME must be a GraalVM or Mandrel for Java 25:
      ./mvnw -Pnative -pl agent/app -am package -DskipTests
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
        <!--
          By default the young generation scales with the machine's memory and would be twice as large as the rest of the process.
          The heap grows and shrinks by whole chunks, so the chunks are small. With the default policy, the first collection is a full one,
          which takes several times as long and happens when the agent is busiest.
        -->
        <native.heap>-R:MaxHeapSize=256m,-R:MaxNewSize=2m,-H:AlignedHeapChunkSize=131072,-H:LargeArrayThreshold=32768,-H:InitialCollectionPolicy=BySpaceAndTime</native.heap>
        <!--
          Only libc is linked dynamically. The locale of the build sets the encoding of paths. SIGQUIT prints a thread dump.
          By default the executable would consume every argument that starts with -D or -X, even the payload of an event.
        -->
        <quarkus.native.additional-build-args>--static-nolibc,-ELC_ALL=C.UTF-8,--enable-monitoring=threaddump,-H:+UnlockExperimentalVMOptions,-H:-ParseRuntimeOptions,${native.size},${native.heap}</quarkus.native.additional-build-args>
        <quarkus.package.jar.enabled>false</quarkus.package.jar.enabled>
        <quarkus.package.jar.aot.enabled>false</quarkus.package.jar.aot.enabled>
        <quarkus.package.output-name>kserf</quarkus.package.output-name>
        <quarkus.package.jar.add-runner-suffix>false</quarkus.package.jar.add-runner-suffix>
      </properties>
    </profile>
  </profiles>
</project>

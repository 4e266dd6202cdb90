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
  <artifactId>kserf-healing</artifactId>
  <name>Kserf: the rules of healing</name>

  <properties>
    <test.jvm.options>${test.virtual-time.options} -XX:MetaspaceSize=200m --sun-misc-unsafe-memory-access=allow</test.jvm.options>
    <!-- The tests need no logging backend. -->
    <argLine>-Dslf4j.internal.verbosity=ERROR</argLine>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.kserf</groupId>
      <artifactId>kserf-operator-common</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- Parses IPv6 addresses. -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-common</artifactId>
    </dependency>
    <!-- Needed only at compile time, to generate the builders. -->
    <dependency>
      <groupId>io.soabase.record-builder</groupId>
      <artifactId>record-builder-core</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- Healing is tested with the real engine in virtual time. -->
    <dependency>
      <groupId>io.kserf</groupId>
      <artifactId>kserf-simulation</artifactId>
      <version>${project.version}</version>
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
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>io.soabase.record-builder</groupId>
              <artifactId>record-builder-processor</artifactId>
              <version>${record-builder.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- The operator's tests share these. -->
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>io/kserf/healing/Healings*.class</include>
                <include>io/kserf/healing/RecordedLog*.class</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!--
      Mutation testing: agent/bin/kserf-bench mutation. Each surviving mutant runs every test that covers it, so
      the simulator and FenceExplorationTest are too slow to take part.
    -->
    <profile>
      <id>mutation</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>1.30.2</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>1.2.3</version>
              </dependency>
            </dependencies>
            <configuration>
              <targetClasses>io.kserf.healing.*</targetClasses>
              <excludedClasses>*Builder*,*Test*</excludedClasses>
              <targetTests>io.kserf.healing.*Test</targetTests>
              <excludedTestClasses>*ArchitectureTest,*ExplorationTest</excludedTestClasses>
              <excludedGroups>scale</excludedGroups>
              <jvmArgs>-XX:+UseSerialGC,-XX:TieredStopAtLevel=1,-XX:+UnlockDiagnosticVMOptions,-XX:-BytecodeVerificationRemote,-Xmn200m,-Xmx1g</jvmArgs>
              <parseSurefireConfig>false</parseSurefireConfig>
              <!-- On a busy machine, a shorter timeout would count slow survivors as detected. -->
              <timeoutConstant>20000</timeoutConstant>
              <threads>2</threads>
              <outputFormats>HTML,XML</outputFormats>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

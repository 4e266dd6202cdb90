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
  <artifactId>kserf-images</artifactId>
  <name>Kserf: container images</name>

  <properties>
    <!-- Skips building the images, which takes a few minutes. -->
    <images.skip>false</images.skip>
    <!-- The registry to which deploy/publish pushes the images. -->
    <images.registry>ghcr.io/kserf</images.registry>
    <!-- Whether the images have native executables instead of Java. -->
    <images.native>false</images.native>
    <!-- Whether the image of the fence agents is built, too. -->
    <images.fence-agents>false</images.fence-agents>
    <!-- These tests also run with the e2e profile, which skips other modules' tests. -->
    <skipTests>false</skipTests>
  </properties>

  <dependencies>
    <!-- The agent must be built first, for its image and for the kubectl plugin tests. -->
    <dependency>
      <groupId>io.kserf</groupId>
      <artifactId>kserf-app</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.cyclonedx</groupId>
      <artifactId>cyclonedx-core-java</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>io.kserf</groupId>
      <artifactId>kserf-binaries</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>images</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${images.skip}</skip>
              <executable>${project.basedir}/build</executable>
              <arguments>
                <argument>--native=${images.native}</argument>
                <argument>--fence-agents=${images.fence-agents}</argument>
                <argument>--registry</argument>
                <argument>${images.registry}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <images.skip>${images.skip}</images.skip>
            <images.native>${images.native}</images.native>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Releases are native, so the images are native wherever a GraalVM is at hand. -->
    <profile>
      <id>graalvm</id>
      <activation>
        <property>
          <name>env.GRAALVM_HOME</name>
        </property>
      </activation>
      <properties>
        <images.native>true</images.native>
      </properties>
    </profile>
    <!-- In the Dockerfile's build stage: writes the contents of the images to the directory images.out. -->
    <profile>
      <id>contents</id>
      <activation>
        <property>
          <name>images.out</name>
        </property>
      </activation>
      <dependencies>
        <!-- The operator must be built first. -->
        <dependency>
          <groupId>io.kserf</groupId>
          <artifactId>kserf-operator</artifactId>
          <version>${project.version}</version>
          <scope>provided</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>contents</id>
                <phase>package</phase>
                <goals>
                  <goal>java</goal>
                </goals>
                <configuration>
                  <mainClass>io.kserf.images.ImageContents</mainClass>
                  <cleanupDaemonThreads>false</cleanupDaemonThreads>
                  <systemProperties>
                    <systemProperty><key>kserf.root</key><value>${kserf.root}</value></systemProperty>
                    <systemProperty><key>kserf.version</key><value>${project.version}</value></systemProperty>
                  </systemProperties>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

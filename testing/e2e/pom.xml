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
  <artifactId>kserf-e2e</artifactId>
  <name>Kserf: on a real cluster</name>

  <properties>
    <!-- These tests print their progress and their measurements. -->
    <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
    <!-- The cluster: namespaces creates one on this machine, k3s creates one in Docker, and kubeconfig uses e2e.kubeconfig or KUBECONFIG. -->
    <e2e>namespaces</e2e>
    <e2e.kubeconfig/>
    <!-- Leaves the namespace cluster running, for the next run. -->
    <e2e.keep>false</e2e.keep>
    <!-- Whether its kubelets report every second, and Kubernetes notices a dead node after 6 s. -->
    <e2e.fast>false</e2e.fast>
    <!-- Whether its nodes, pods and Services have only IPv6 addresses. -->
    <e2e.ipv6>false</e2e.ipv6>
    <!-- The registry and tag of the images. -->
    <e2e.registry>ghcr.io/kserf</e2e.registry>
    <e2e.tag>${project.version}</e2e.tag>
    <!-- The profile skips the tests of all other modules. -->
    <skipTests>false</skipTests>
  </properties>

  <dependencies>
    <!-- The images must be built first. -->
    <dependency>
      <groupId>io.kserf</groupId>
      <artifactId>kserf-images</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.kserf</groupId>
      <artifactId>kserf-binaries</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kserf</groupId>
      <artifactId>kserf-crds</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-httpclient-vertx</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-httpclient-jdk</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers-k3s</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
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
    <!-- Real clients that keep their connections. -->
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty-shaded</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.zaxxer</groupId>
      <artifactId>HikariCP</artifactId>
      <version>7.1.0</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <e2e>${e2e}</e2e>
            <e2e.kubeconfig>${e2e.kubeconfig}</e2e.kubeconfig>
            <e2e.keep>${e2e.keep}</e2e.keep>
            <e2e.fast>${e2e.fast}</e2e.fast>
            <e2e.ipv6>${e2e.ipv6}</e2e.ipv6>
            <e2e.registry>${e2e.registry}</e2e.registry>
            <e2e.tag>${e2e.tag}</e2e.tag>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!--
      Runs the tests on Kubernetes 1.37 with etcd 3.7:
      ./mvnw -Pe2e,kubernetes-1.37 -pl testing/e2e -am verify
    -->
    <profile>
      <id>kubernetes-1.37</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <environmentVariables>
                <KSERF_KUBERNETES>1.37</KSERF_KUBERNETES>
              </environmentVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.apiarist</groupId>
    <artifactId>apiarist</artifactId>
    <version>0.8.0-SNAPSHOT</version>
  </parent>
  <artifactId>apiarist-e2e</artifactId>
  <name>Apiarist end-to-end tests</name>
  <description>Tests with real Docker engines, or with a whole local cloud.</description>

  <properties>
    <integration.phase>integration-test</integration.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.apiarist</groupId>
      <artifactId>apiarist-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.apiarist</groupId>
      <artifactId>apiarist-functions</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.apiarist</groupId>
      <artifactId>apiarist-local</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.apiarist</groupId>
      <artifactId>apiarist-cli</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.immutables</groupId>
      <artifactId>value-annotations</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sqs</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <environmentVariables>
            <!-- The tests of infra-cdk let the CDK check the templates. Here it would take longer than all the rest. -->
            <CDK_VALIDATION>false</CDK_VALIDATION>
          </environmentVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

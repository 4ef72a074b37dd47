<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.apiarist</groupId>
    <artifactId>apiarist</artifactId>
    <version>0.8.0-SNAPSHOT</version>
  </parent>
  <artifactId>apiarist-functions</artifactId>
  <name>Apiarist functions</name>
  <description>The Lambda code: one artifact, several handlers.</description>

  <properties>
    <!-- The JIT compiler takes half of the simulation's time. With less inlining it needs half as long, and the code is as fast. -->
    <test.jvm.options>-XX:+UseSerialGC -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000 -XX:MaxInlineLevel=9</test.jvm.options>
    <!-- The zip is built before the phase "test", in which other modules run it. -->
    <lambda.phase>process-test-classes</lambda.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.amazonaws</groupId>
      <artifactId>aws-lambda-java-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.amazonaws</groupId>
      <artifactId>aws-lambda-java-events</artifactId>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>autoscaling</artifactId>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>dynamodb</artifactId>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>ssm</artifactId>
    </dependency>
    <!-- The HTTP client that starts fastest: docs/adr/0002-cold-start.md. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>url-connection-client</artifactId>
    </dependency>
    <!-- AWS's own request signer, for the calls of docs/adr/0003-signed-http-for-ec2-and-sqs.md. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>http-auth-aws</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.docker-java</groupId>
      <artifactId>docker-java-transport</artifactId>
    </dependency>
    <!-- Annotations on docker-java's transport classes, which the compiler looks up. -->
    <dependency>
      <groupId>org.immutables</groupId>
      <artifactId>value-annotations</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>

    <dependency>
      <groupId>com.amazonaws</groupId>
      <artifactId>aws-lambda-java-tests</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The signer logs through SLF4J, which complains in every function's log without a provider. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <phase>${lambda.phase}</phase>
          </execution>
          <execution>
            <id>fakes</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>lambda</id>
            <phase>${lambda.phase}</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <!-- Goes into the deployable artifact; the plain jar stays the module's main artifact. -->
              <outputFile>${project.build.directory}/shaded.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <excludes>
                  <exclude>com.fasterxml.jackson.core:jackson-core</exclude>
                </excludes>
              </artifactSet>
              <!-- The SDK carries jackson-core under a name of its own: one copy serves both. -->
              <relocations>
                <relocation>
                  <pattern>com.fasterxml.jackson.core</pattern>
                  <shadedPattern>software.amazon.awssdk.thirdparty.jackson.core</shadedPattern>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/maven/**</exclude>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>codegen-resources/**</exclude>
                    <exclude>VersionInfo.java</exclude>
                    <exclude>**/*.vm</exclude>
                    <exclude>mime.types</exclude>
                    <!-- Only for functions that warm the SDK up before a snapshot. -->
                    <exclude>META-INF/services/*.SdkWarmUpProvider</exclude>
                    <!-- Bouncy Castle signs here with the JDK's own providers. -->
                    <exclude>META-INF/services/java.security.Provider</exclude>
                    <exclude>org/bouncycastle/**/*.properties</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer" />
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>version</id>
            <goals>
              <goal>run</goal>
            </goals>
            <phase>process-classes</phase>
            <configuration>
              <target>
                <exec executable="bash" failonerror="true">
                  <arg file="${project.basedir}/../dev/version.sh" />
                  <arg file="${project.build.outputDirectory}/dev/apiarist/cluster/version.txt" />
                </exec>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>lambda</id>
            <goals>
              <goal>run</goal>
            </goals>
            <phase>${lambda.phase}</phase>
            <configuration>
              <target>
                <!-- The JDK's own classes, as files, which ProGuard reads to know what overrides what. -->
                <exec executable="${java.home}/bin/jimage" failonerror="true">
                  <arg line="extract --include regex:/java.(base|logging|xml)/.*\.class" />
                  <arg value="--dir" />
                  <arg file="${project.build.directory}/jdk" />
                  <arg file="${java.home}/lib/modules" />
                </exec>
                <java classname="proguard.ProGuard" classpathref="maven.plugin.classpath" fork="true" failonerror="true">
                  <jvmarg line="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC" />
                  <arg value="@${project.basedir}/src/main/proguard/lambda.pro" />
                  <arg line="-injars '${project.build.directory}/shaded.jar'" />
                  <arg line="-outjars '${project.build.directory}/shrunk.jar'" />
                  <arg line="-libraryjars '${project.build.directory}/jdk/java.base'" />
                  <arg line="-libraryjars '${project.build.directory}/jdk/java.logging'" />
                  <arg line="-libraryjars '${project.build.directory}/jdk/java.xml'" />
                </java>
                <!--
                  The deployable artifact. Lambda unpacks it; classes then come from a jar that is not
                  compressed, so that a cold start inflates none: docs/adr/0002-cold-start.md.
                -->
                <zip destfile="${project.build.directory}/lambda/lib/apiarist.jar" compress="false" modificationtime="${project.build.outputTimestamp}">
                  <zipfileset src="${project.build.directory}/shrunk.jar" />
                </zip>
                <zip destfile="${project.build.directory}/apiarist-lambda.zip" basedir="${project.build.directory}/lambda" level="9" modificationtime="${project.build.outputTimestamp}" />
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>

# Like the Dockerfile of Spring's guide. With one compiler, the start needs less CPU.
FROM apiarist-openjdk-25-jre-headless
RUN ln -s /usr/lib/jvm/java-25-openjdk-*/bin/java /usr/bin/java
COPY target/app.jar /app.jar
USER 1000
ENTRYPOINT ["java", "-XX:TieredStopAtLevel=1", "-jar", "/app.jar"]

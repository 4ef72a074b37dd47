package dev.apiarist.benchmarks.function;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.local.aws.Bytes;
import dev.apiarist.local.lambda.InvocationResult;
import dev.apiarist.local.lambda.LambdaFunction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Counts the calls and the classes of each cold start of the shipped artifact. Most of a start's
 * time goes into loading classes, and their number is the same on a busy machine.
 */
@Tag("integration")
@ResourceLock("the fake manager's port")
class ColdWorkTest {
  private static final Path ARTIFACT = Path.of("../functions/target/apiarist-lambda.zip");

  @TempDir private Path directory;

  @ParameterizedTest
  @EnumSource
  void staysWithinItsCallsAndClasses(BenchmarkTarget target) throws Exception {
    Path loaded = directory.resolve("classes");
    List<String> logging = List.of("env", "JAVA_TOOL_OPTIONS=-Xlog:class+load:file=" + loaded);
    Certificates certificates = Certificates.create(FakeServices.MANAGER_ADDRESS);
    try (FakeServices services = FakeServices.start(certificates)) {
      // As in ColdStart, the first start writes a note that a cluster at rest has already.
      start(target, services, List.of());

      start(target, services, logging);

      assertThat(services.calls())
          .contains(target.expectedCall())
          .hasSizeLessThanOrEqualTo(target.maxCalls());
    }
    List<String> classes = Files.readAllLines(loaded);
    assertThat(classes.stream().anyMatch(it -> it.contains(target.handler()))).isTrue();
    assertThat(classes.size()).as("classes").isLessThanOrEqualTo(maxClasses(target));
  }

  private void start(BenchmarkTarget target, FakeServices services, List<String> launcher)
      throws InterruptedException {
    services.reset(target.joining());
    try (LambdaFunction function =
        MeasuredFunction.of(ARTIFACT, target.handler(), services, directory, launcher)) {
      InvocationResult result =
          function.invoke(Bytes.utf8(target.event(Path.of("../events"), services.awsUri())));
      assertThat(result.failed()).as(result.payload().text()).isFalse();
    }
  }

  /** Each limit leaves about 5 % for other builds of the JDK. Lambdas count as classes. */
  private static int maxClasses(BenchmarkTarget target) {
    return switch (target) {
      case WEBHOOK -> 4500;
      case ENROLL -> 5550;
      case CONTROLLER -> 7150;
      case SETUP -> 5450;
      case NOTIFY -> 4600;
    };
  }
}

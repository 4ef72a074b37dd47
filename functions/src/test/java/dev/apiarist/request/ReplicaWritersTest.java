package dev.apiarist.request;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.apiarist.cluster.port.SwarmClient;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nothing changes the replicas of a service behind the back of {@link ReplicaChanges}. */
@Tag("slow")
class ReplicaWritersTest {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("dev.apiarist");

  /** The scheduler of jobs only switches between no replica and one, by the job's own rules. */
  @Test
  void eachWriterAsksExceptTheSchedulerOfJobs() {
    List<String> asking = callers(ReplicaChanges.class, "whyNot");

    assertThat(callers(SwarmClient.class, "changeReplicas"))
        .filteredOn(writer -> !asking.contains(writer))
        .containsExactly("dev.apiarist.controller.job.JobScheduler");
  }

  private static List<String> callers(Class<?> type, String method) {
    return CLASSES.stream()
        .flatMap(it -> it.getAccessesFromSelf().stream())
        .filter(it -> it.getName().equals(method) && it.getTargetOwner().isAssignableTo(type))
        .map(JavaAccess::getOriginOwner)
        .map(JavaClass::getName)
        .distinct()
        .toList();
  }
}

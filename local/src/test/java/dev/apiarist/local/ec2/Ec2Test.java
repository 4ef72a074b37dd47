package dev.apiarist.local.ec2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.fake.MutableClock;
import dev.apiarist.local.autoscaling.GroupDefinition.Placement;
import dev.apiarist.local.autoscaling.GroupDefinition.TemplateVersion;
import dev.apiarist.local.autoscaling.InstanceFleet.Health;
import dev.apiarist.local.aws.TestEndpoint;
import dev.apiarist.local.events.CloudEvent;
import dev.apiarist.local.iam.Identities;
import dev.apiarist.local.iam.RolePolicies;
import dev.apiarist.program.Wait;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.ArchitectureType;
import software.amazon.awssdk.services.ec2.model.Ec2Exception;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstancePrivateIpAddress;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;
import software.amazon.awssdk.services.ec2.model.InstanceStatusEvent;
import software.amazon.awssdk.services.ec2.model.InstanceTypeInfo;
import software.amazon.awssdk.services.ec2.model.Reservation;

class Ec2Test {
  private final MutableClock clock = new MutableClock();
  private final FakeMachines machines = new FakeMachines();
  private final List<CloudEvent> events = new CopyOnWriteArrayList<>();
  private final Identities identities = new Identities("000000000000", new RolePolicies());
  private final Ec2 service =
      new Ec2(URI.create("http://127.0.0.1"), machines, identities, events::add, clock);
  private final TestEndpoint endpoint = new TestEndpoint(service);
  private final Ec2Client ec2 = endpoint.client(Ec2Client.builder());

  @BeforeEach
  void addTemplates() {
    service.add(TestInstances.template("lt-1"));
  }

  @AfterEach
  void close() {
    ec2.close();
    endpoint.close();
    service.close();
  }

  @Nested
  class ALaunchedInstance {
    @Test
    void runsOnAMachineWithTheUserDataOfItsTemplateAndAllTags() throws Exception {
      String id = launchRunning("lt-1");

      MachineSpec machine = machines.get(id);
      assertThat(machine.userData()).isEqualTo("#!/bin/bash\n");
      assertThat(machine.imageId()).isEqualTo("ami-local");
      assertThat(machine.tags())
          .containsEntry("docker.role", "front-end")
          .containsEntry("apiarist:group", "web");
    }

    @Test
    void isDescribedAsOnEc2() throws Exception {
      String id = launchRunning("lt-1");

      Instance instance = describe(id).getFirst();
      assertThat(instance.state().name()).isEqualTo(InstanceStateName.RUNNING);
      assertThat(instance.privateIpAddress()).isEqualTo("127.9.0.2");
      assertThat(instance.instanceType().toString()).isEqualTo("t4g.small");
      assertThat(instance.placement().availabilityZone()).isEqualTo("us-east-1b");
      assertThat(instance.launchTime()).isEqualTo(MutableClock.START);
    }

    @Test
    void getsTheAddressOfATerminatedInstanceInItsZone() throws Exception {
      String old = launchRunning("lt-1");
      String address = describe(old).getFirst().privateIpAddress();
      String id = launchRunning("lt-1");
      String networkInterface =
          describe(id).getFirst().networkInterfaces().getFirst().networkInterfaceId();

      assertThatExceptionOfType(Ec2Exception.class)
          .isThrownBy(() -> assign(networkInterface, address))
          .withMessageContaining("[" + address + "] assigned, but move is not allowed.");
      service.terminate(old);
      Wait.QUICK.until(() -> describe(old).getFirst().state().nameAsString().equals("terminated"));
      assign(networkInterface, address);

      assertThat(describe(id).getFirst().networkInterfaces().getFirst().privateIpAddresses())
          .extracting(InstancePrivateIpAddress::privateIpAddress)
          .containsExactly(describe(id).getFirst().privateIpAddress(), address);
    }

    private void assign(String networkInterface, String address) {
      ec2.assignPrivateIpAddresses(
          of -> of.networkInterfaceId(networkInterface).privateIpAddresses(address));
    }

    @Test
    void hasAConsole() throws Exception {
      String id = launchRunning("lt-1");

      assertThat(ec2.getConsoleOutput(get -> get.instanceId(id).latest(true)).output())
          .asBase64Decoded()
          .asString()
          .isEqualTo("the console of " + id);
    }

    @Test
    void canBeStoppedAndStartedAgain() throws Exception {
      String id = launchRunning("lt-1");

      service.stop(id);
      Wait.QUICK.until(() -> service.health(id) == Health.STOPPED);
      assertThat(machines.isRunning(id)).isFalse();
      clock.advance(Duration.ofHours(1));
      ec2.startInstances(it -> it.instanceIds(id));
      Wait.QUICK.until(() -> service.health(id) == Health.RUNNING);

      assertThat(machines.isRunning(id)).isTrue();
      assertThat(describe(id).getFirst().launchTime())
          .isEqualTo(MutableClock.START.plus(Duration.ofHours(1)));
    }

    @Test
    void cannotStartAfterItsTermination() throws Exception {
      String id = launchRunning("lt-1");
      service.terminate(id);

      assertThatThrownBy(() -> ec2.startInstances(it -> it.instanceIds(id)))
          .hasMessageContaining("not in a state from which it can be started");
    }

    @Test
    void isStoppedWhenItsMachineDies() throws Exception {
      String id = launchRunning("lt-1");

      machines.stop(id);

      assertThat(service.health(id)).isEqualTo(Health.STOPPED);
    }
  }

  @Nested
  class AnInterruptedInstance {
    @Test
    void getsAWarningAndIsTerminatedTwoMinutesLater() throws Exception {
      String id = launchRunning("lt-1");

      service.interrupt(id);
      clock.advance(Duration.ofSeconds(119));
      service.tick();

      assertThat(events.getLast())
          .satisfies(
              event -> {
                assertThat(event.source()).isEqualTo("aws.ec2");
                assertThat(event.detailType()).isEqualTo("EC2 Spot Instance Interruption Warning");
                assertThat(event.detail())
                    .containsEntry("instance-id", id)
                    .containsEntry("instance-action", "terminate");
                assertThat(event.resources())
                    .containsExactly("arn:aws:ec2:us-east-1b:instance/" + id);
              });
      assertThat(service.health(id)).isEqualTo(Health.RUNNING);
      clock.advance(Duration.ofSeconds(1));
      service.tick();
      assertThat(service.health(id)).isEqualTo(Health.TERMINATED);
    }
  }

  @Nested
  class AnInstanceType {
    @ParameterizedTest
    @CsvSource({
      "t3.nano, 2, 512",
      "t4g.medium, 2, 4096",
      "m7g.medium, 1, 4096",
      "c7i-flex.xlarge, 4, 8192",
      "r7g.12xlarge, 8, 393216",
      "g6.xlarge, 8, 16384"
    })
    void hasItsSizeAsFarAsTheHostOfEightProcessorsAllows(String name, int cpus, long mebibytes) {
      assertThat(types(name))
          .singleElement()
          .satisfies(
              type -> {
                assertThat(type.vCpuInfo().defaultVCpus()).isEqualTo(cpus);
                assertThat(type.memoryInfo().sizeInMiB()).isEqualTo(mebibytes);
                assertThat(type.processorInfo().supportedArchitectures())
                    .containsExactly(ArchitectureType.ARM64);
              });
    }

    @Test
    void isFoundOnlyByItsName() {
      assertThatExceptionOfType(Ec2Exception.class)
          .isThrownBy(() -> ec2.describeInstanceTypes(of -> of.filters(filter("vcpu-info", "2"))));
    }

    private List<InstanceTypeInfo> types(String... names) {
      return ec2.describeInstanceTypes(of -> of.filters(filter("instance-type", names)))
          .instanceTypes();
    }
  }

  @Nested
  class ATerminatedInstance {
    @Test
    void losesItsMachineButIsStillDescribed() throws Exception {
      String id = launchRunning("lt-1");

      service.terminate(id);
      service.terminate(id);
      Wait.QUICK.until(() -> machines.all().isEmpty());

      Instance instance = describe(id).getFirst();
      assertThat(instance.privateIpAddress()).isNull();
      assertThat(instance.state().nameAsString()).isIn("shutting-down", "terminated");
    }

    @Test
    void isTheResultOfAMachineThatDoesNotStart() throws Exception {
      machines.failStarts();

      String launched = TestInstances.launch(service, "lt-1");

      Wait.QUICK.until(() -> service.health(launched) == Health.TERMINATED);
    }
  }

  @Test
  void replacesTheInstanceTypeOfTheTemplate() throws Exception {
    String id =
        service.launch(
            new TemplateVersion("lt-1", "1"),
            Optional.of("m7g.xlarge"),
            new Placement("us-east-1a", "subnet-2"),
            Map.of());

    assertThat(describe(id).getFirst().instanceTypeAsString()).isEqualTo("m7g.xlarge");
  }

  @Test
  void refusesToDescribeUnknownInstances() throws Exception {
    String id = launchRunning("lt-1");

    assertThatExceptionOfType(Ec2Exception.class)
        .isThrownBy(() -> describe(id, "i-none", "i-gone"))
        .withMessageContaining("The instance IDs 'i-none, i-gone' do not exist");
  }

  @Test
  void describesInstancesOfOtherZonesDuringAnOutageButNoneByAFilter() throws Exception {
    String id = launchRunning("lt-1");
    assertThat(describeFiltered(id, "i-none")).hasSize(1);
    String lost =
        service.launch(
            new TemplateVersion("lt-1", "1"),
            Optional.empty(),
            new Placement("us-east-1a", "subnet-2"),
            Map.of());

    service.disrupt("us-east-1a");

    assertThat(describe(id)).hasSize(1);
    assertThatExceptionOfType(Ec2Exception.class).isThrownBy(() -> describe(id, lost));
    assertThatExceptionOfType(Ec2Exception.class).isThrownBy(() -> describeFiltered(id));
  }

  @Test
  void listsACancelledEventAndThatOfAStoppedInstanceOnlyOnRequest() throws Exception {
    String id = launchRunning("lt-1");
    service.scheduledEvents().schedule(id, "instance-stop", MutableClock.START);
    service.scheduledEvents().cancel(id);
    assertThat(scheduledEvents(id, false))
        .singleElement()
        .returns("instance-stop", InstanceStatusEvent::codeAsString)
        .returns(MutableClock.START, InstanceStatusEvent::notBefore)
        .matches(it -> it.description().startsWith("[Canceled] "));

    ec2.stopInstances(of -> of.instanceIds(id));

    Wait.QUICK.until(() -> scheduledEvents(id, false).isEmpty());
    assertThat(scheduledEvents(id, true)).hasSize(1);
    assertThatExceptionOfType(Ec2Exception.class)
        .isThrownBy(() -> scheduledEvents("i-none", true))
        .withMessageContaining("The instance ID 'i-none' does not exist");
  }

  private List<InstanceStatusEvent> scheduledEvents(String id, boolean includesAll) {
    return ec2
        .describeInstanceStatus(of -> of.instanceIds(id).includeAllInstances(includesAll))
        .instanceStatuses()
        .stream()
        .flatMap(it -> it.events().stream())
        .toList();
  }

  private List<Reservation> describeFiltered(String... ids) {
    return ec2.describeInstances(of -> of.filters(filter("instance-id", ids))).reservations();
  }

  @Test
  void refusesAnUnsupportedFilterByName() {
    assertThatExceptionOfType(Ec2Exception.class)
        .isThrownBy(() -> ec2.describeInstances(of -> of.filters(filter("vpc-id", "vpc-1"))))
        .withMessageContaining("parameter Filter.1.Name=vpc-id of ec2:DescribeInstances");
  }

  private String launchRunning(String template) throws InterruptedException {
    String id = TestInstances.launch(service, template);
    Wait.QUICK.until(() -> service.health(id) == Health.RUNNING);
    return id;
  }

  private List<Instance> describe(String... ids) {
    return ec2.describeInstances(of -> of.instanceIds(ids)).reservations().stream()
        .map(Reservation::instances)
        .flatMap(List::stream)
        .toList();
  }

  private static Filter filter(String name, String... values) {
    return Filter.builder().name(name).values(values).build();
  }
}

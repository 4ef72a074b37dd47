package dev.apiarist.cli.deploy;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.json.Json;
import dev.apiarist.program.Polling;
import java.io.PrintStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import software.amazon.awssdk.http.SdkHttpMethod;

/** Starts the cluster's pipelines in EC2 Image Builder and waits for their images. */
@Command(
    name = "image",
    header = "Build a machine image with Docker installed.",
    description = {
      "New nodes join faster with such an image. EC2 Image Builder builds the image"
          + " in your account. The cluster's configuration needs `image: {pipeline: build}`.",
      "See docs/upgrade.md#images-with-docker-installed."
    })
public final class ImageCommand implements Callable<Integer> {
  private static final Duration INTERVAL = Duration.ofSeconds(15);

  @Mixin private ClusterOptions.OptionalName options = new ClusterOptions.OptionalName();

  @Override
  public Integer call() {
    Cluster cluster = options.cluster();
    if (cluster.isLocal()) {
      throw new CommandException(
          "the local cloud builds no images. For a cluster on AWS, add --aws");
    }
    run(
        new AwsAccess(System.getenv()),
        cluster.name(),
        () -> Polling.pause(INTERVAL),
        Advice.err());
    return 0;
  }

  static void run(AwsAccess aws, String cluster, Runnable pause, PrintStream out) {
    List<String> images =
        aws.stack(cluster).resources().stream()
            .filter(it -> it.type().equals("AWS::ImageBuilder::ImagePipeline"))
            .map(pipeline -> start(aws, pipeline.physicalId()))
            .toList();
    if (images.isEmpty()) {
      throw new CommandException(
          """
          the cluster %s has no pipeline for images
            Add 'image: {pipeline: build}' to its configuration, and run ./apiarist deploy %<s --config FILE\
          """
              .formatted(cluster));
    }
    out.println(
        "apiarist: This takes about 20 minutes. If you interrupt this command, AWS continues.");
    images.forEach(image -> await(aws, image, pause, out));
    out.printf(
        """
        apiarist: Done. Change the configuration to 'image: {pipeline: use}', unless it says so already. Next:
          ./apiarist deploy %1$s --config FILE
          ./apiarist upgrade %1$s
        """,
        cluster);
  }

  private static String start(AwsAccess aws, String pipeline) {
    String operation = "StartImagePipelineExecution";
    // With the token, a repeated request starts no second build.
    String request =
        Json.write(
            Map.of("imagePipelineArn", pipeline, "clientToken", UUID.randomUUID().toString()));
    Object answer =
        aws.clients()
            .forSlowCalls()
            .aws()
            .rest("imagebuilder", operation, SdkHttpMethod.PUT, operation, request);
    return Json.textAt(answer, "", "imageBuildVersionArn");
  }

  /**
   * Prints each new state of an image until it is available.
   *
   * @param image its ARN, such as {@code arn:aws:imagebuilder:…:image/NAME/1.0.1/1}
   */
  private static void await(AwsAccess aws, String image, Runnable pause, PrintStream out) {
    String name = image.split("/", -1)[1];
    String path =
        "GetImage?imageBuildVersionArn=" + URLEncoder.encode(image, StandardCharsets.UTF_8);
    String shown = "";
    while (!shown.equals("AVAILABLE")) {
      Object state = Json.at(aws.get("imagebuilder", "GetImage", path), "image", "state");
      String status = Json.textAt(state, "", "status");
      if (List.of("FAILED", "CANCELLED").contains(status)) {
        throw new CommandException(
            "the image %s was not built: %s".formatted(name, Json.textAt(state, "", "reason")));
      }
      if (status.equals(shown)) {
        pause.run();
      } else {
        out.println("apiarist: " + name + ": " + status);
        shown = status;
      }
    }
  }
}

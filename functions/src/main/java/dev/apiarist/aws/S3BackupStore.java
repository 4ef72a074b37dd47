package dev.apiarist.aws;

import dev.apiarist.cluster.port.BackupStore;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner.AuthLocation;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;

/**
 * Backups in S3. All requests use presigned URLs:
 * https://docs.aws.amazon.com/AmazonS3/latest/API/sigv4-query-string-auth.html.
 */
record S3BackupStore(AwsEnvironment environment, AwsRetryClient aws) implements BackupStore {
  private static final Duration VALIDITY = Duration.ofMinutes(10);
  private static final AwsV4HttpSigner SIGNER = AwsV4HttpSigner.create();

  @Override
  public List<Backup> list(String bucket, Instant since) {
    List<Backup> backups = new ArrayList<>();
    XmlElement page;
    String last = Backup.prefix(since);
    do {
      Map<String, String> query = Map.of("list-type", "2", "start-after", last);
      page =
          XmlElement.parse(
              aws.get(presigned(SdkHttpMethod.GET, bucket, "", query), "s3 ListObjectsV2"));
      for (XmlElement element : page.children()) {
        if (element.name().equals("Contents")) {
          last = element.text("Key");
          Backup.of(last).ifPresent(backups::add);
        }
      }
    } while (page.text("IsTruncated").equals("true"));
    return backups;
  }

  @Override
  public URI uploadUrl(String bucket, Backup backup) {
    return presigned(SdkHttpMethod.PUT, bucket, backup.name(), Map.of());
  }

  @Override
  public URI downloadUrl(String bucket, Backup backup) {
    return presigned(SdkHttpMethod.GET, bucket, backup.name(), Map.of());
  }

  private URI presigned(
      SdkHttpMethod method, String bucket, String key, Map<String, String> query) {
    SdkHttpRequest.Builder request =
        SdkHttpRequest.builder().method(method).uri(environment.bucket(bucket).resolve(key));
    query.forEach(request::putRawQueryParameter);
    return SIGNER
        .sign(
            sign ->
                sign.identity(environment.credentials().resolveCredentials())
                    .request(request.build())
                    .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                    .putProperty(AwsV4HttpSigner.REGION_NAME, environment.region())
                    .putProperty(AwsV4HttpSigner.AUTH_LOCATION, AuthLocation.QUERY_STRING)
                    .putProperty(AwsV4HttpSigner.EXPIRATION_DURATION, VALIDITY)
                    .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                    .putProperty(AwsV4HttpSigner.PAYLOAD_SIGNING_ENABLED, false))
        .request()
        .getUri();
  }
}

package dev.apiarist.e2e;

import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;

/** An application in a container, which keeps printing the key that the SDK finds. */
final class PrintAccessKey {
  private PrintAccessKey() {}

  static void main() throws InterruptedException {
    DefaultCredentialsProvider provider = DefaultCredentialsProvider.builder().build();
    while (true) {
      try {
        System.out.println("key " + provider.resolveCredentials().accessKeyId());
      } catch (SdkClientException none) {
        System.out.println("none " + none.getMessage());
      }
      Thread.sleep(2000);
    }
  }
}

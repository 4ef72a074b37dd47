package dev.apiarist.cli.access;

import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import org.apache.hc.core5.http.config.Http1Config;

/**
 * Presents two streams as the socket that a connection of HttpCore needs. Closing it leaves the
 * streams open.
 */
public final class StreamSocket extends Socket {
  /** Docker does not limit the length of a line, such as a registry's login or a filter. */
  public static final Http1Config DOCKER_HTTP = Http1Config.custom().setMaxLineLength(-1).build();

  private final InputStream in;
  private final OutputStream out;

  public StreamSocket(InputStream in, OutputStream out) {
    this.in = in;
    this.out = out;
  }

  @Override
  public InputStream getInputStream() {
    return in;
  }

  @Override
  public OutputStream getOutputStream() {
    return out;
  }
}

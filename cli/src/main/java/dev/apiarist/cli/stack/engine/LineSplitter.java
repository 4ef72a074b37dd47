package dev.apiarist.cli.stack.engine;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;

/** Splits a stream into lines, and changes no byte. */
public abstract class LineSplitter extends OutputStream {
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();

  /** Takes a line with its line break. */
  protected abstract void accept(byte[] whole);

  @Override
  public synchronized void write(byte[] part, int offset, int length) {
    for (int i = offset; i < offset + length; i++) {
      write(part[i]);
    }
  }

  @Override
  public synchronized void write(int next) {
    line.write(next);
    if (next == '\n') {
      endLine();
    }
  }

  /** Passes on the bytes since the last line break, even if there are none. */
  protected final synchronized void endLine() {
    accept(line.toByteArray());
    line.reset();
  }
}

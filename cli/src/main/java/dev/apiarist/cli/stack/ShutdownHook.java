package dev.apiarist.cli.stack;

import java.util.concurrent.Semaphore;

/** Runs an action if a signal, such as Ctrl-C, ends this process before the hook is closed. */
public final class ShutdownHook implements AutoCloseable {
  private final Thread hook;

  public ShutdownHook(Runnable action) {
    hook = new Thread(action);
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** Never returns after a signal, so that nothing acts on an error that the signal has caused. */
  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      new Semaphore(0).acquireUninterruptibly();
    }
  }
}

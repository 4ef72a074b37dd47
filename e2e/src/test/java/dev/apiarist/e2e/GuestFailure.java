package dev.apiarist.e2e;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.function.Executable;

/**
 * Fails a test class at once when a guest stops unexpectedly. The running method is interrupted,
 * and later methods do not start.
 */
final class GuestFailure implements InvocationInterceptor {
  private @Nullable String reason;
  private @Nullable Thread testThread;

  /** Any thread may report. The first reason counts. */
  synchronized void report(String reason) {
    if (this.reason != null) {
      return;
    }
    this.reason = reason;
    if (testThread != null) {
      testThread.interrupt();
    }
  }

  @Override
  public void interceptBeforeAllMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    run(invocation::proceed);
  }

  @Override
  public void interceptBeforeEachMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    run(invocation::proceed);
  }

  @Override
  public void interceptTestMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    run(invocation::proceed);
  }

  /** A guest's failure replaces the method's own, which is only its consequence. */
  void run(Executable method) throws Throwable {
    enter();
    try {
      method.execute();
    } finally {
      leave();
    }
  }

  private synchronized void enter() {
    failIfReported();
    testThread = Thread.currentThread();
  }

  private synchronized void leave() {
    testThread = null;
    failIfReported();
  }

  private void failIfReported() {
    if (reason != null) {
      boolean _ = Thread.interrupted(); // The cleanup needs this thread.
      throw new AssertionError(reason);
    }
  }
}

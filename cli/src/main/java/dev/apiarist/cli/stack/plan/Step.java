package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.watch.Expectation;
import dev.apiarist.cluster.Workload.Kind;

/** One step of a plan. */
public sealed interface Step {
  /** Returns the name of its service, or what else it is about. */
  String subject();

  /** Returns the rest of a sentence that begins with the subject. */
  String text();

  /**
   * Creates or updates a service, and watches it. A migration is removed when it has completed.
   *
   * @param spec lacks what Apiarist sets, because that can change until the write
   * @param login empty to keep the stored one
   * @param isForced whether to replace tasks that are up to date
   */
  record Write(Spec spec, String login, boolean isForced, Expectation expected, String text)
      implements Step {
    @Override
    public String subject() {
      return spec.name();
    }
  }

  /**
   * Watches a service that needs no change.
   *
   * @param login replaces the stored one if that restarts nothing; may be empty
   */
  record Keep(Spec spec, String login, Expectation expected, String text) implements Step {
    @Override
    public String subject() {
      return spec.name();
    }
  }

  /**
   * Removes a service. A job ends its run first.
   *
   * @param kind that of the service
   */
  record Remove(String subject, Kind kind, Purpose purpose, String text) implements Step {
    /** Why a service is removed. */
    public enum Purpose {
      /** The deployment cannot continue with it. */
      MAKE_WAY,
      /** It is no longer needed, if all other services work. */
      PRUNE,
      /** The deployment that has created it has failed. */
      UNDO
    }
  }

  /** Leaves a service out of a rollback. */
  record Skip(String subject, String text) implements Step {}

  /** A step about the page that a release must pass. */
  sealed interface OfPage extends Step {
    @Override
    default String subject() {
      return "the check";
    }
  }

  /**
   * Requests the page from a temporary task of a service's new version, which no user reaches.
   *
   * @param advice follows the reason of a failure
   */
  record CheckVersion(VersionCheck check, Spec spec, String login, String advice)
      implements OfPage {
    @Override
    public String text() {
      return "will first try a temporary task of " + spec.name();
    }
  }

  /** Requests the page during the watch, as soon as the new tasks serve. */
  record EarlyProbe(Page page) implements OfPage {
    @Override
    public String text() {
      return "will begin as soon as " + page.service() + " serves";
    }
  }

  /** Requests the page of the deployed stack. */
  record Probe(Page page) implements OfPage {
    @Override
    public String text() {
      return "will request " + page.address();
    }
  }

  /** Runs the user's command, which must exit with 0. */
  record Check(String command) implements Step {
    @Override
    public String subject() {
      return "the check";
    }

    /** The command may contain a token. */
    @Override
    public String text() {
      return "will run";
    }
  }
}

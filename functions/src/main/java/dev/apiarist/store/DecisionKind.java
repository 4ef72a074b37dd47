package dev.apiarist.store;

import java.util.Locale;

/** The kinds of decisions in the journal. Users filter by their words, so none may be renamed. */
public enum DecisionKind {
  ALARM,
  ALERT,
  APP_TOKEN,
  BACKUP,
  CAPACITY,
  CONTROLLER,
  CONVERGE,
  ENROLL,
  EVENT,
  INGRESS,
  JOB,
  JOIN,
  JOIN_TOKEN,
  LEAVE,
  METRICS,
  PAUSE,
  PROMOTE,
  REBALANCE,
  RELIEF,
  REMOVAL,
  REPLICATE,
  RESCHEDULE,
  RESTORE,
  ROUTE,
  RULE,
  SCALE_DOWN,
  SCALE_NODES,
  SCALE_SERVICE,
  SLEEP,
  SUBSCRIPTION,
  TAKEOVER,
  UPDATE,
  UPGRADE,
  VOLUME;

  /** The name in the journal, the API and the configuration. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}

package dev.apiarist.http;

import org.jspecify.annotations.Nullable;

/** The endpoints of the API. Paths are matched as in Docker Scaler. */
enum Route {
  PING("GET", "/v1/ping"),
  SCALE_SERVICE("POST", "/v1/scale-service"),
  SCALE_NODES("POST", "/v1/scale-nodes"),
  RESCHEDULE_SERVICES("POST", "/v1/reschedule-services"),
  RESCHEDULE_SERVICE("POST", "/v1/reschedule-service"),
  REPLICATE("POST", "/v1/replicate"),
  APP_TOKEN("POST", "/v1/app-token"),
  PROMOTE("POST", "/v1/promote"),
  SNS("POST", "/v1/sns"),
  ALERTS("POST", "/v1/alerts"),
  STATUS("GET", "/v1/status"),
  CHECKLIST("GET", "/v1/checklist"),
  DECISIONS("GET", "/v1/decisions"),
  RUN_LOG("GET", "/v1/run-log"),
  METRICS("GET", "/v1/metrics"),
  ROUTES("GET", "/v1/routes"),
  RULES("GET", "/v1/rules/api/v1/label/files/values"),
  PLAN("POST", "/v1/plan");

  private final String method;
  private final String path;

  Route(String method, String path) {
    this.method = method;
    this.path = path;
  }

  /** Paths must match exactly: a redirect could make a client send a request twice. */
  static @Nullable Route of(String path, QueryString query) {
    String id = replicaId(path);
    if (!id.isEmpty() && path.equals(REPLICATE.path + "/" + id)) {
      return REPLICATE;
    }
    for (Route route : values()) {
      if (route.path.equals(path)) {
        return route == RESCHEDULE_SERVICE && !query.has("service") ? null : route;
      }
    }
    return null;
  }

  /** Returns the ID in {@code /v1/replicate/<id>}; empty text if the path has none. */
  static String replicaId(String path) {
    int id = path.lastIndexOf('/') + 1;
    return path.substring(0, id).endsWith(REPLICATE.path + "/") ? path.substring(id) : "";
  }

  /** These routes start containers, create tokens, or show password hashes or logs. */
  boolean needsOwner() {
    return this == PROMOTE || this == APP_TOKEN || this == ROUTES || this == RUN_LOG;
  }

  boolean accepts(String sent) {
    return sent.equals(method)
        || (this == PING && sent.equals("HEAD"))
        || (this == ROUTES && sent.equals("POST"));
  }

  /** Returns the limit of a request's body. A router's reports name all its services. */
  int maxBodyBytes() {
    return this == ROUTES ? 3 * 1024 * 1024 : 64 * 1024;
  }
}

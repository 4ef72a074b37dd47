package dev.apiarist.cli.release.site;

/** How a check knows that the answer is from its own stack. */
public enum Proof {
  /** The request goes to a task, without a proxy. */
  OWN_TASK,
  /** The router names the service in each answer. */
  BACKEND_HEADER,

  /** The proxy names no service, but its labels have given the page to the stack already. */
  EXISTING_ROUTE,

  /** The proxy names no service, so the page must not work before the release. */
  NEW_PAGE
}

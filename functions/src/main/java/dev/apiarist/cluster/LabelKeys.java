package dev.apiarist.cluster;

import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.Rollback;

/** The keys of the labels that Apiarist sets on engines and nodes or reads from services. */
public final class LabelKeys {
  /** Engine and node label: the ID of the EC2 instance; set before the engine starts. */
  public static final String INSTANCE = "apiarist.instance";

  /** Engine and node label: the group's short name in {@code apiarist.yaml}. */
  public static final String GROUP = "apiarist.group";

  /** Engine and node label: the Availability Zone. */
  public static final String ZONE = "apiarist.zone";

  /** Engine and node label: the instance type. */
  public static final String INSTANCE_TYPE = "apiarist.instance-type";

  /** Engine and node label: {@code spot} or {@code on-demand}. */
  public static final String PURCHASE = "apiarist.purchase";

  /** Engine label: the address and port of the engine's metrics; missing if they are off. */
  public static final String METRICS = "apiarist.metrics";

  /** Engine label: set if the node has the program that reports its use. */
  public static final String USAGE = "apiarist.usage";

  /** Engine label: the MiB of memory that the node keeps from its containers. */
  public static final String MEMORY_RESERVE = "apiarist.memory-reserve";

  /** Engine label: set if the node has the program that gives containers their AWS roles. */
  public static final String ROLES = "apiarist.roles";

  /** Engine label: the version of the node script that has configured the node. */
  public static final String NODE_SCRIPT = "apiarist.node-script";

  /** Engine label, or else node label: the hash of the settings with which the node has booted. */
  public static final String SETTINGS = "apiarist.settings";

  /** Node label: the keys of the node labels that Apiarist manages, separated by commas. */
  public static final String MANAGED = "apiarist.managed-labels";

  /** Node label: Apiarist has demoted a manager that it did not launch. */
  public static final String FORMER_MANAGER = "apiarist.former-manager";

  /** Node label: since when Apiarist has cordoned the node to remove it. */
  public static final String CORDONED = "apiarist.cordoned";

  /** Node label: the state of its {@link Removal}. */
  public static final String REMOVAL = "apiarist.removal";

  /** Node label: the {@link Rollback} of its last removal. */
  public static final String ROLLBACK = "apiarist.rollback";

  /** Node label: why a node that stays is paused: {@code removal}, or the service of a rollback. */
  public static final String PAUSED_FOR = "apiarist.paused-for";

  /** Node label: since when the node stays paused, because Swarm could otherwise stop its tasks. */
  public static final String HELD = "apiarist.held";

  /** Node label: a pause of {@code router} up to version 0.7. It becomes {@link #HELD}. */
  public static final String LAST_ROUTER = "apiarist.last-router";

  /** Node label: why the node is paused for failing its tasks. */
  public static final String FAILING = "apiarist.failing";

  /**
   * Node label: when it was paused for failing its tasks. It is active again, and may have data.
   */
  public static final String FAILED = "apiarist.failed";

  /** Node label: the volumes and folders on the node that have data of services. */
  public static final String DATA = "apiarist.data";

  /**
   * Service label: the limit of one task on a node belongs to the service's pin. The CLI also
   * writes it on a cluster of 0.7, which would drop a route for an unknown label with the usual
   * prefix.
   */
  public static final String DATA_PIN_LIMIT = "dev.apiarist.dataPinLimit";

  /**
   * Label of a node, an engine or a service that protects nodes from scale-down. The value is
   * {@code true} or a duration such as {@code 2h}. The duration starts when the node joins or when
   * the service's task is created.
   */
  public static final String PROTECT = "apiarist.protect";

  /**
   * Service label: whether Apiarist may start a replacement task before it stops the old one.
   * {@code false} forbids it; {@code true} allows it even for a single replica.
   */
  public static final String EVACUATE = "apiarist.evacuate";

  /** Service label: when the service of a one-off command is removed, in ISO 8601. */
  public static final String RUN_UNTIL = "apiarist.runUntil";

  public static final String PREFIX = "apiarist.";

  private LabelKeys() {}
}

package dev.apiarist.settings;

import java.util.regex.Pattern;

/** The forms of addresses that both the cluster's file and {@code init} accept. */
public final class Addresses {
  /** The first name in a certificate has at most 64 characters. */
  public static final Pattern DOMAIN =
      Pattern.compile("(?=.{1,64}$)([a-z0-9]([a-z0-9-]*[a-z0-9])?\\.)+[a-z][a-z0-9-]*[a-z0-9]");

  public static final Pattern ZONE = Pattern.compile("Z[A-Z0-9]{1,31}");
  public static final Pattern CERTIFICATE =
      Pattern.compile("arn:aws[a-z-]*:acm:([a-z0-9-]+):\\d{12}:certificate/[0-9a-f-]+");

  public static final String EMAIL =
      "[A-Za-z0-9.!#$%&'*+/=?^_`{|}~-]+@([A-Za-z0-9-]+\\.)+[A-Za-z0-9-]+";

  private Addresses() {}
}

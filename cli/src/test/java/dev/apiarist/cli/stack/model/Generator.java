package dev.apiarist.cli.stack.model;

import dev.apiarist.cli.stack.fake.ServiceLine;
import dev.apiarist.cli.stack.model.Action.Command;
import dev.apiarist.cli.stack.model.Action.Incident;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Draws a stack and its history from a seed. */
final class Generator {
  private static final int COMMANDS = 4;

  /** In each so many seeds, one begins with a stack that Docker's command has deployed. */
  private static final int INHERITED = 6;

  /** The flags of the first deployment of such a stack. */
  private static final List<List<String>> SWITCHES =
      List.of(List.of(), List.of("--detach"), List.of("--check=false", "--no-rollback"));

  private final Dice dice;
  private final boolean hasDatabase;

  /** The newest version of each service that would work. */
  private final Map<Role, ServiceLine> good = new EnumMap<>(Role.class);

  /** The services from Docker's command that each file has, and that never change. */
  private final List<ServiceLine> unchanged = new ArrayList<>();

  private List<ServiceLine> file = List.of();
  private int version = 1;

  private Generator(long seed) {
    dice = new Dice(new SplittableRandom(seed));
    hasDatabase = dice.percent(35);
  }

  static List<Action> history(long seed) {
    Generator generator = new Generator(seed);
    return isInherited(seed)
        ? generator.drawInherited(SWITCHES.get(Math.floorMod(seed / INHERITED, SWITCHES.size())))
        : generator.draw();
  }

  static boolean isInherited(long seed) {
    return seed % INHERITED == 0;
  }

  private List<Action> draw() {
    add(dice.pick(List.of(Role.WEB, Role.WEB, Role.API, Role.PROXY)));
    add(hasDatabase ? Role.DB : anyRole());
    add(dice.percent(25) ? Role.MIGRATE : anyRole());
    file = dice.percent(15) ? flawedFile() : List.copyOf(good.values());
    List<Action> actions = new ArrayList<>(List.of(command(file, List.of(), 4)));
    for (int i = 1; i < COMMANDS; i++) {
      while (dice.percent(30)) {
        actions.add(incident());
      }
      if (good.containsKey(Role.NIGHTLY) && dice.percent(50)) {
        actions.add(new Incident(Incident.Kind.SCHEDULED_RUN, good.get(Role.NIGHTLY), 2));
      }
      actions.add(i > 1 && dice.percent(35) ? rollback() : release());
    }
    return actions;
  }

  private List<Action> drawInherited(List<String> firstFlags) {
    add(Role.BACKEND);
    add(Role.GATEWAY);
    add(hasDatabase ? Role.DB : Role.WEB);
    for (Role role : List.of(Role.SEED, Role.GPU, Role.INIT, Role.LEGACY)) {
      if (dice.percent(role.isFaulty() ? 25 : 50)) {
        unchanged.add(role.draw(dice, hasDatabase));
      }
    }
    file = List.copyOf(good.values());
    List<Action> actions = new ArrayList<>(List.of(new Action.Inheritance(wholeFile())));
    change();
    file = dice.percent(15) ? flawedFile() : List.copyOf(good.values());
    actions.add(new Command(wholeFile(), List.of("--dry-run"), Set.of(), Disturbance.NONE));
    actions.add(command(wholeFile(), firstFlags, 4));
    for (int i = 1; i < COMMANDS; i++) {
      actions.add(new Action.Pause());
      actions.add(i > 1 && dice.percent(20) ? rollback() : release());
    }
    return actions;
  }

  private List<ServiceLine> wholeFile() {
    return Stream.concat(file.stream(), unchanged.stream()).toList();
  }

  private Command release() {
    if (dice.percent(85)) {
      change();
      file = dice.percent(40) ? flawedFile() : List.copyOf(good.values());
    }
    List<String> flags = new ArrayList<>();
    if (dice.percent(60)) {
      flags.add("--prune");
    }
    if (dice.percent(35)) {
      flags.add(
          dice.pick(
              List.of(
                  "--check=true",
                  "--check=false",
                  "--detach",
                  "--detach",
                  "--no-rollback",
                  "--no-rollback",
                  "--timeout=3",
                  "--dry-run")));
    }
    return command(wholeFile(), flags, 25);
  }

  private void change() {
    good.replaceAll((role, it) -> dice.percent(role == Role.DB ? 25 : 55) ? next(it) : it);
    switch (dice.below(12)) {
      case 0, 1 -> add(anyRole());
      case 2 -> drop(dice.pick(List.copyOf(good.keySet())));
      case 3 ->
          good.computeIfPresent(
              Role.WEB, (_, it) -> new ServiceLine("web" + version, it.tag(), it.words()));
      default -> {}
    }
  }

  private List<ServiceLine> flawedFile() {
    if (good.containsKey(Role.BACKEND) && dice.percent(25)) {
      return good.values().stream().map(this::crashIfStateless).toList();
    }
    ServiceLine victim = anyService();
    ServiceLine flawed =
        switch (dice.below(20)) {
          case 0, 1, 2 -> new ServiceLine(victim.name(), "missing", victim.words());
          case 3 -> ServiceLine.of(next(victim) + " memory=99999");
          default -> {
            String flaw = dice.pick(Role.of(victim.name()).flaws(victim));
            yield ServiceLine.of(
                next(victim).toString().replace(flaw.startsWith("on=") ? " on=a" : "", "")
                    + " "
                    + flaw);
          }
        };
    return good.values().stream().map(it -> it.equals(victim) ? flawed : it).toList();
  }

  private ServiceLine crashIfStateless(ServiceLine line) {
    Role role = Role.of(line.name());
    return role.isServer() && role != Role.DB ? ServiceLine.of(next(line) + " crashes") : line;
  }

  private Command rollback() {
    List<String> flags =
        List.of("--to=1", "--to=2", "--dry-run", "--service=" + anyService().name());
    return command(List.of(), dice.percent(25) ? List.of(dice.pick(flags)) : List.of(), 25);
  }

  private Command command(List<ServiceLine> services, List<String> flags, int trouble) {
    Set<String> failing = dice.percent(trouble * 3 / 4) ? Set.of(anyService().name()) : Set.of();
    return new Command(
        services, flags, failing, dice.percent(trouble) ? disturbance() : Disturbance.NONE);
  }

  private Disturbance disturbance() {
    Disturbance.Kind kind = dice.pick(List.of(Disturbance.Kind.values()));
    return new Disturbance(
        kind,
        switch (kind) {
          case NONE -> 0;
          case KILL, NEW_LEADER -> 10 + dice.below(60);
          case REFUSED_WRITE, LOST_ANSWER -> 1 + dice.below(10);
        });
  }

  private Incident incident() {
    Incident.Kind kind = dice.pick(List.of(Incident.Kind.values()));
    return new Incident(
        kind,
        kind == Incident.Kind.DEPLOYED_BY_DOCKER ? next(anyService()) : anyService(),
        dice.pick(List.of(2, 30, 30)));
  }

  private void add(Role role) {
    good.putIfAbsent(role, next(role.draw(dice, hasDatabase)));
  }

  private void drop(Role role) {
    if (role != Role.DB && role != Role.BACKEND && good.size() > 2) {
      good.remove(role);
    }
  }

  private ServiceLine next(ServiceLine line) {
    return new ServiceLine(line.name(), Integer.toString(version++), line.words());
  }

  private Role anyRole() {
    return dice.pick(Role.COMMON);
  }

  private ServiceLine anyService() {
    return dice.pick(List.copyOf(good.values()));
  }
}

package dev.apiarist.cli.init;

import java.util.ArrayList;
import java.util.List;

/** What {@code init} says about the user's own image: what it needs, and what it gets. */
record ImageNotes(Project project, ProjectFolder folder) {
  List<String> lines() {
    List<String> notes = new ArrayList<>();
    if (!folder.has("Dockerfile")) {
      notes.add("Add your application's Dockerfile, or name it under `build` in stack.yml.");
    }
    notes.add("Your image needs sh, and bash, wget or curl.");
    notes.add(
        "It must listen on 0.0.0.0:%s (--port). For another port, change PORT and apiarist.port in stack.yml."
            .formatted(project.get(Question.PORT)));
    notes.addAll(aboutDatabase());
    notes.addAll(aboutWorker());
    notes.addAll(aboutHealth());
    notes.addAll(aboutFiles());
    return notes;
  }

  private List<String> aboutDatabase() {
    if (!project.hasDatabase()) {
      return List.of();
    }
    if (project.hasWordPressDatabase()) {
      return List.of("It gets the variables WORDPRESS_DB_*.");
    }
    List<String> notes = new ArrayList<>();
    notes.add(
        project
            .jdbc()
            .map(it -> "It gets %s, %s and %s.".formatted(it.url(), it.login(), it.password()))
            .orElse("It gets DATABASE_URL."));
    if (!project.has(Question.MIGRATE)) {
      notes.add("Without --migrate, stack.yml has no migration. To add one, see docs/releases.md.");
    }
    return notes;
  }

  private List<String> aboutWorker() {
    List<String> notes = new ArrayList<>();
    if (project.has(Question.WORKER)) {
      notes.add("It gets QUEUE_URL.");
    }
    if (project.has(Question.WORKER) && !project.has(Question.WORKER_COMMAND)) {
      notes.add(
          "Without --worker-command, the worker runs `work`. Write your own command in stack.yml.");
    }
    return notes;
  }

  private List<String> aboutHealth() {
    if (!project.has(Question.HEALTH)) {
      return List.of(
          "Without a health page, a task gets requests before it is ready. Name one under `health` in stack.yml.");
    }
    String page = project.get(Question.HEALTH);
    if (project.hasDatabase() && page.equals(project.get(Question.CHECK))) {
      return List.of(
          "The health page is %s. If it needs the database, an outage restarts all tasks: name another under `health` in stack.yml."
              .formatted(page));
    }
    return List.of();
  }

  private List<String> aboutFiles() {
    List<String> notes = new ArrayList<>();
    if (project.has(Question.UPLOADS)) {
      notes.add(
          "All replicas share %s. It starts empty, and hides the files that the image has there."
              .formatted(project.get(Question.UPLOADS)));
    }
    if (project.hasDisposableWordPress()) {
      notes.add(
          "WordPress installs no plugins, themes or updates itself. Add them to /usr/src/wordpress in your Dockerfile.");
    }
    if (project.application().isWordPress()) {
      notes.add(
          "So that no visitor takes the new site, its installer accepts only this password: "
              + WordPress.SHOW_FIRST_PASSWORD);
      notes.add(
          "Begin a command of `run` or of a worker with docker-ensure-installed.sh, which gives its task the files of WordPress.");
    }
    return notes;
  }
}

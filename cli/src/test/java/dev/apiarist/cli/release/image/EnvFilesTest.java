package dev.apiarist.cli.release.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.local.checkout.Checkout;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnvFilesTest {
  @TempDir private Path folder;

  /** A semicolon ends a line. */
  private void check(String file, String dockerfile, String ignored) {
    Checkout.writePrivately(folder.resolve(file), "PASSWORD=hunter2");
    Checkout.writePrivately(folder.resolve("Dockerfile"), dockerfile.replace(';', '\n'));
    Checkout.writePrivately(folder.resolve(".dockerignore"), ignored.replace(';', '\n'));
    EnvFiles.requireNoneIn(folder, folder.resolve("Dockerfile"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          .env           | COPY . .                            | node_modules
          .env           | copy --chown=app \\;# note;./ /app  | .env.*
          .env           | COPY ["*", "/app/"]                 | .git
          .env           | ARG SOURCE;ADD $SOURCE /app         | .git
          .env           | RUN --mount=target=/src make        | .git
          .env           | COPY .env .                         | *;!*
          .env.local     | COPY . .                            | .env
          production.env | COPY . .                            | .env*
          api/.env       | COPY api/ /app                      | .env
          api/.env       | COPY . .                            | *;!api
          a/b/.env       | COPY . .                            | a;!a/b
          .env           | COPY . .                            | .env{,.local}
          api/.env       | COPY ./api/./ /app                  | .git
          .envrc         | COPY . .                            | .git
          .env.district  | COPY . .                            | .git
          .envs/.django  | COPY . .                            | .git
          """)
  void refusesAFileThatTheBuildWouldCopy(String file, String dockerfile, String ignored) {
    assertThatThrownBy(() -> check(file, dockerfile, ignored))
        .hasMessageContaining(".dockerignore:\n    " + file + "\n")
        .hasMessageContaining("write !" + file);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          .env                | COPY . .                               | /.env*
          .env                | COPY . .                               | .env*;!.env
          api/.env            | COPY . .                               | **/.env
          api/.env            | COPY . .                               | api/
          .env                | COPY app.py .;COPY --from=build . .    | .git
          .env                | RUN --mount=type=cache,target=/c make  | .git
          .env                | RUN --mount=source=go.mod,target=/m go | .git
          .env.example        | COPY . .                               | .git
          .env/bin/python     | COPY . .                               | .git
          node_modules/a/.env | COPY . .                               | .git
          """)
  void acceptsAllOthers(String file, String dockerfile, String ignored) {
    assertThatCode(() -> check(file, dockerfile, ignored)).doesNotThrowAnyException();
  }

  @Test
  void readsTheIgnoreFileOfTheDockerfileInPlaceOfTheOther() {
    Checkout.writePrivately(folder.resolve("Dockerfile.dockerignore"), ".git");

    assertThatThrownBy(() -> check(".env", "COPY . .", ".env"))
        .hasMessageContaining("Dockerfile.dockerignore");
  }

  @Test
  @Tag("slow") // It needs git.
  void aCommittedVariantBelongsToTheApplication() {
    assertThatThrownBy(() -> check(".env.test", "COPY . .", "")).hasMessageContaining(".env.test");

    assertThat(Git.ask(folder, "init")).isPresent();
    assertThat(Git.ask(folder, "add", "--force", ".env.test")).isPresent();

    assertThatCode(() -> check(".env.test", "COPY . .", "")).doesNotThrowAnyException();
  }
}

# The commands for people who have only Docker, built in the folder of a release: docs/install.md
FROM debian:13-slim
RUN apt-get update \
  && apt-get install --yes --no-install-recommends ca-certificates curl docker-cli libatomic1 openssh-client \
  && rm -rf /var/lib/apt/lists/*
COPY . /opt/apiarist/
RUN ln -s /opt/apiarist/apiarist /usr/local/bin/apiarist
WORKDIR /work
ENTRYPOINT ["apiarist"]

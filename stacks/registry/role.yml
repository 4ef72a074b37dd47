# Gives the registry the cluster's role "registry". Without this file, it uses its node's role, which needs metadataHops: 2.
version: "3.8"

services:
  registry:
    environment:
      AWS_CONTAINER_CREDENTIALS_RELATIVE_URI: /registry

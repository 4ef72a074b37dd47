# A registry for your images, with its data in S3, and a mirror of Docker Hub. README.md in this folder says how to deploy it.
# They are two services because a mirror accepts no images. registry:2 cannot use the AWS role of a node or service:
# https://github.com/distribution/distribution/issues/3437
version: "3.8"

services:
  registry:
    image: ${REGISTRY_IMAGE:-registry:3}
    environment:
      REGISTRY_STORAGE: s3
      REGISTRY_STORAGE_S3_BUCKET: "${REGISTRY_BUCKET:?must be the name of an S3 bucket}"
      REGISTRY_STORAGE_S3_REGION: "${AWS_REGION:?must be the region of the bucket}"
    ports: ["5000:5000"]
    deploy:
      placement:
        constraints: ["node.labels.apiarist.group == ${REGISTRY_GROUP:-registry}"]
      labels:
        apiarist.disposable: "true" # the image's VOLUME stays empty, because the data is in S3

  mirror:
    image: ${REGISTRY_IMAGE:-registry:3}
    environment:
      REGISTRY_PROXY_REMOTEURL: https://registry-1.docker.io
      REGISTRY_STORAGE_DELETE_ENABLED: "true" # lets it remove images after a week
    ports: ["5001:5000"]
    volumes:
      - mirror:/var/lib/registry
    deploy:
      placement:
        constraints: ["node.labels.apiarist.group == ${REGISTRY_GROUP:-registry}"]
      labels:
        apiarist.disposable: "true"

volumes:
  mirror:

# Lets a release of ../update/shop.yml change its login and its volume.
version: "3.8"
x-login: &login
  environment: {DATABASE_URL: "postgres://${LOGIN:-postgres:only-for-tests}@db/postgres"}
services: {web: *login, job: *login, migrate: *login}
volumes: {data: {name: "${VOLUME:-first}", driver: ebs-us-east-1a}}

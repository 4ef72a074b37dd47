version: "3.8"
services:
  app:
    image: ${REGISTRY}/traffic:1
    environment: {RELEASE: "${RELEASE:-1}"}
    networks: [proxy]
    healthcheck:
      test: [CMD, /node, -e, "net.connect(50051, '127.0.0.1', () => process.exit())"]
      interval: 5s
      start_period: 2m
    stop_grace_period: 30s
    deploy:
      replicas: 2
      endpoint_mode: dnsrr
      placement: {constraints: [node.labels.apiarist.group == web]}
      update_config: {order: start-first}
      labels:
        apiarist.port: "8080"
        apiarist.serviceDomain: app.test
        apiarist.serviceDomain.1: source.test
        apiarist.balance.1: source
        apiarist.serviceDomain.2: grpc.test
        apiarist.port.2: "50051"
        apiarist.protocol.2: h2
        apiarist.timeoutServer.2: 10m
networks:
  proxy: {external: true}

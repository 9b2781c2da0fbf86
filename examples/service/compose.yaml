services:
  orders:
    build: .
    deploy:
      replicas: 3
    environment:
      QUORATE_SECRET: ${QUORATE_SECRET:?set it to the output of openssl rand -base64 32}
      # The command needs the name, which the program has in its code.
      QUORATE_CLUSTER: orders
      QUORATE_LISTEN: 0.0.0.0:7400
      # The service's name resolves to the addresses of all its running containers.
      QUORATE_DNS: orders:7400
      QUORATE_DISCOVERY_LAG_MS: "5000"
      QUORATE_DATA: memory
      QUORATE_LIMITS: storeBytes=16777216
      # Compose runs all replicas on one host, so that host's failure stops the cluster.
      # They have no volumes either, so a stop of all three loses the queue's items.
      QUORATE_ACCEPT_RISKS: one-machine,queue-in-memory
    ports:
      # Each replica gets a free port of the host. `docker compose ps` lists them.
      - 127.0.0.1::8080
    restart: unless-stopped
    # The drain's 20 s, and up to 45 s for late jobs, afterDrain and stop(). The default is 10 s.
    stop_grace_period: 70s
    # Not for Swarm, which neither lists nor keeps a task whose check fails.
    healthcheck:
      test:
        - CMD
        - node
        - --eval
        - "fetch('http://127.0.0.1:8080/ready').then(({ ok }) => process.exit(ok ? 0 : 1))"
      interval: 5s
      start_period: 30s

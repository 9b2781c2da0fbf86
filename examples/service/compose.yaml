services:
  orders:
    build: .
    deploy:
      replicas: 3
    environment:
      QUORATE_SECRET: ${QUORATE_SECRET:?set it to the output of openssl rand -base64 32}
      # The service's name resolves to the addresses of all its running containers.
      PEERS_DNS: orders:7400
      # The network below. A refused connection in it proves a crash, so locks move on at once.
      CRASH_EVIDENCE: 10.77.0.0/24
    ports:
      # Each replica gets a free port of the host. `docker compose ps` lists them.
      - 127.0.0.1::8080
    restart: unless-stopped
    # Up to 25 s for the drain, and 30 s for stop() while voters are missing. The default is 10 s.
    stop_grace_period: 60s
    healthcheck:
      test:
        - CMD
        - node
        - --eval
        - "fetch('http://127.0.0.1:8080/ready').then(({ ok }) => process.exit(ok ? 0 : 1))"
      interval: 5s
      start_period: 30s

networks:
  default:
    ipam:
      config:
        - subnet: 10.77.0.0/24

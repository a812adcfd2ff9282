# Plenum with its own PostgreSQL, for Docker Compose or podman-compose on Linux. Its settings are in plenum.env beside
# this file. The steps are in docs/operator/containers.md.
services:
  plenum:
    image: localhost/plenum-data:latest
    build:
      context: ..
      dockerfile: Containerfile
      target: data
    container_name: plenum
    env_file: plenum.env
    # Everything that lasts: the database, the signing key and the backups.
    volumes:
      - plenum-data:/data
    # For PLENUM_DOMAIN. The server is not root, and may take low ports only in the container's own network.
    ports:
      - '80:80'
      - '443:443'
    sysctls:
      - net.ipv4.ip_unprivileged_port_start=0
    read_only: true
    tmpfs:
      - /tmp
    cap_drop:
      - ALL
    # Podman starts only such containers at boot.
    restart: always
    # Docker keeps logs without a limit otherwise.
    logging:
      driver: json-file
      options:
        max-size: 50m
    # A stop makes a backup.
    stop_grace_period: 600s

# Without IPv6 here, all IPv6 visitors would have the gateway's address, and share its limits.
networks:
  default:
    enable_ipv6: true

volumes:
  plenum-data:
    name: plenum-data

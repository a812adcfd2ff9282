#!/bin/sh
# Runs Plenum and PostgreSQL's own image in a Podman pod, for an association without pgeu-system.
#
#     plenum-pod.sh https://meetings.example.org            the first time, and again after an upgrade of an image
#     plenum-pod.sh https://meetings.example.org BACKUP     on a new machine; -real after it lets running votes go on
#
# Everything that lasts is in the volumes plenum-database and plenum-keys. More settings go into the file that
# ENV_FILE names.
set -eu

origin=${1:?usage: plenum-pod.sh ORIGIN [BACKUP [-real]]}
backup=${2:-}
plenum=${PLENUM_IMAGE:-localhost/plenum}
# The volume keeps to one major version: change it by a backup and a restore.
postgres=${POSTGRES_IMAGE:-docker.io/library/postgres:18}
network=${POD_OPTIONS:---publish=127.0.0.1:8199:8199}

[ -z "$backup" ] || [ -r "$backup" ] || { echo "$backup cannot be read" >&2; exit 1; }
if [ -n "$backup" ] && podman container exists plenum-server; then
  echo "a restore needs new volumes, and this pod has data; nothing is changed. Save that data with" >&2
  echo "  (umask 077; podman exec plenum-server node /plenum.js backup - > before.plenum)" >&2
  echo "then delete it, and run this again:" >&2
  echo "  podman pod rm --force plenum && podman volume rm plenum-database plenum-keys" >&2
  exit 1
fi

run_plenum() {
  podman run --pod plenum --read-only --cap-drop all --volume plenum-keys:/keys:U \
    --env PLENUM_DBURL='postgres://postgres@127.0.0.1/plenum?sslmode=disable' --env PLENUM_ORIGIN="$origin" \
    --env PLENUM_BEHINDPROXY=true ${ENV_FILE:+--env-file "$ENV_FILE"} "$@"
}

if podman pod exists plenum; then
  podman stop --ignore plenum-server >/dev/null
  podman pod stop plenum >/dev/null
  podman pod rm plenum >/dev/null
fi
# shellcheck disable=SC2086
podman pod create --name plenum $network >/dev/null

# PostgreSQL needs no password, because only the pod can reach it. Statements stay out of its log: they hold members' keys.
podman run --detach --pod plenum --name plenum-postgres --restart always --volume plenum-database:/var/lib/postgresql \
  --env POSTGRES_DB=plenum --env POSTGRES_HOST_AUTH_METHOD=trust "$postgres" \
  -c listen_addresses=127.0.0.1 -c log_min_error_statement=panic -c log_error_verbosity=terse >/dev/null
tries=0
until podman exec plenum-postgres pg_isready --quiet --host 127.0.0.1; do
  [ $((tries += 1)) -lt 120 ] || { echo "PostgreSQL does not start: podman logs plenum-postgres" >&2; exit 1; }
  sleep 1
done

if [ -n "$backup" ]; then
  run_plenum --rm --interactive "$plenum" restore - ${3:+"$3"} -files /keys <"$backup"
fi
# Plenum's image has no shell to write a file with.
key=$(run_plenum --rm --log-driver none "$plenum" keygen)
echo "$key" | podman run --rm --interactive --pod plenum --volume plenum-keys:/keys --entrypoint sh "$postgres" -c \
  'umask 077; cat >/keys/new; if [ -e /keys/signing.pem ]; then rm /keys/new; else mv /keys/new /keys/signing.pem; fi'
# It prints the organiser's link, the first time. Without a log driver, neither that nor the key is kept.
run_plenum --rm --log-driver none "$plenum" init
run_plenum --detach --name plenum-server --restart always --env PLENUM_SIGNKEY=/keys/signing.pem "$plenum" >/dev/null

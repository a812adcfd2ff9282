#!/bin/sh
# Restores a backup under plenum-data.container, or under compose.yaml if ENGINE names what runs that:
#
#     [ENGINE=docker|podman] plenum-restore.sh BACKUP [-real|-copy]
#
# The backup is restored beside the running server, which is stopped only once that has worked. The former folder stays
# in the volume. The certificate is kept, because its authority gives out only a few a week.
set -eu

backup=${1:?usage: plenum-restore.sh BACKUP [-real|-copy]}
real=${2:-}
[ "${real:--real}" = -real ] || [ "$real" = -copy ] || { echo "unknown argument $real: only -real can follow the backup, or -copy" >&2; exit 2; }
[ -f "$backup" ] && [ -r "$backup" ] || { echo "$backup cannot be read" >&2; exit 1; }

in_volume() {
  "${ENGINE:-podman}" run --rm --interactive --network none --read-only --tmpfs /tmp --cap-drop all \
    --log-driver none --volume plenum-data:/data --entrypoint sh localhost/plenum-data -ec "$1"
}

in_volume "rm -rf /data/restored; node /plenum.js restore - $real -data /data/restored || { rm -rf /data/restored; exit 1; }" <"$backup" ||
  { echo "the server has not been touched" >&2; exit 1; }

if [ -n "${ENGINE:-}" ]; then "$ENGINE" stop -t 600 plenum; else systemctl stop plenum; fi
trap '"${ENGINE:-systemctl}" start plenum' EXIT
# shellcheck disable=SC2016
in_volume 'cd /data
  if [ -e plenum ]; then
    former=before-$(date +%Y%m%d-%H%M%S)
    [ ! -d plenum/certificates ] || mv plenum/certificates restored/
    mv plenum "$former"
    echo "the former data is in $former, in the volume plenum-data"
  fi
  mv restored plenum' </dev/null

#!/usr/bin/env bash
# Campaigns in an election, and leads until you press Enter. Start it twice to see a handover.
# Each candidate writes a key with a lease, and the oldest key leads.
#
#   bash etcdctl.sh [candidate]
set -euo pipefail

ENDPOINTS='http://127.0.0.1:2379'
NAME='/elections/scheduler'
export ETCDCTL_ENDPOINTS=$ENDPOINTS

# Prints one field of what `etcdctl get` answers.
field() { etcdctl get "${@:2}" --write-out=fields | sed -n "s/^\"$1\" : //p"; }
fail() { echo "$1" >&2; exit 1; }

# etcdctl prints its key once it leads, and resigns when it is told to end. Its lease always lasts 60 seconds.
exec 3< <(exec etcdctl elect "$NAME" "${1:-etcdctl}")
trap 'kill $!' EXIT
read -r key <&3

# The fencing token is the create revision of our key.
token=$(field CreateRevision "$key")
[[ $token ]] || fail 'the lease is lost'

# Send the token with all you do as leader: a later leader has a higher one.
echo "leading with token $token"
until read -r -t 1; do
  (($? > 128)) || break # The input has ended.
  kill -0 $! 2>/dev/null || fail 'the lease is lost'
done

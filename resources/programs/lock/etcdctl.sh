#!/usr/bin/env bash
# Takes a lock, and holds it until you press Enter. Start it twice to see the queue.
# Each worker writes a key with a lease, and the oldest key holds the lock.
#
#   bash etcdctl.sh
set -euo pipefail

ENDPOINTS='http://127.0.0.1:2379'
NAME='/locks/report'
TTL=10 # seconds
export ETCDCTL_ENDPOINTS=$ENDPOINTS

# Prints one field of what `etcdctl get` answers.
field() { etcdctl get "${@:2}" --write-out=fields | sed -n "s/^\"$1\" : //p"; }
# Quotes a key or a value for `etcdctl txn`.
quoted() { sed 's/[\\"]/\\&/g; s/.*/"&"/' <<<"$1"; }
fail() { echo "$1" >&2; exit 1; }

# etcdctl prints its key once it holds the lock, and unlocks when it is told to end.
# For a single command, `etcdctl lock NAME COMMAND` is enough.
exec 3< <(exec etcdctl lock --ttl="$TTL" "$NAME")
trap 'kill $!' EXIT
read -r key <&3

# The fencing token is the create revision of our key.
token=$(field CreateRevision "$key")
[[ $token ]] || fail 'the lease is lost'
echo "holding with token $token"
read -r

# A holder that pauses can lose the lock unawares, so etcd checks the token with the write.
# An empty line ends each part of a transaction: if, then, else.
outcome=$(etcdctl txn <<<"create($(quoted "$key")) = \"$token\"

put $(quoted "$NAME-result") $token

")
[[ $outcome == SUCCESS* ]] || fail 'the lock is lost'

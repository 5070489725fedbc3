#!/usr/bin/env bash
# Registers one instance of a service, and follows all its instances.
# The key is attached to a lease: kill this program, and etcd deletes the key when the lease ends.
#
#   bash etcdctl.sh [address]
set -euo pipefail

ENDPOINTS='http://127.0.0.1:2379'
NAME='/services/api'
TTL=10 # seconds
export ETCDCTL_ENDPOINTS=$ENDPOINTS

# Prints one field of what `etcdctl get` answers.
field() { etcdctl get "${@:2}" --write-out=fields | sed -n "s/^\"$1\" : //p"; }
fail() { echo "$1" >&2; exit 1; }

address=${1:-127.0.0.1:8080}
lease=$(etcdctl lease grant "$TTL" | cut -d' ' -f2)
# This is the format that etcd's gRPC resolver reads.
etcdctl put "$NAME/$address" "{\"Op\":0,\"Addr\":\"$address\",\"Metadata\":null}" --lease="$lease"

revision=$(field Revision "$NAME/")
etcdctl get "$NAME/" --prefix --rev="$revision"

# The watch starts right after the revision of the list, so it misses no change.
etcdctl watch "$NAME/" --prefix --rev=$((revision + 1)) &
trap 'kill $!' EXIT

etcdctl lease keep-alive "$lease" >/dev/null
fail 'the lease is lost'

#!/usr/bin/env bash
# Reads the settings under a prefix, and follows their changes.
# Given a setting and a value, it changes the setting unless somebody else was faster.
#
#   bash etcdctl.sh [setting value]
set -euo pipefail

ENDPOINTS='http://127.0.0.1:2379'
NAME='/config/app'
export ETCDCTL_ENDPOINTS=$ENDPOINTS

# Prints one field of what `etcdctl get` answers.
field() { etcdctl get "${@:2}" --write-out=fields | sed -n "s/^\"$1\" : //p"; }
# Quotes a key or a value for `etcdctl txn`.
quoted() { sed 's/[\\"]/\\&/g; s/.*/"&"/' <<<"$1"; }
fail() { echo "$1" >&2; exit 1; }

revision=$(field Revision "$NAME/")
etcdctl get "$NAME/" --prefix --rev="$revision"

if (($# == 2)); then
  # The mod revision is that of the last change, or 0 for a key that does not exist.
  seen=$(field ModRevision "$NAME/$1" --rev="$revision")
  # An empty line ends each part of a transaction: if, then, else.
  outcome=$(etcdctl txn <<<"mod($(quoted "$NAME/$1")) = \"${seen:-0}\"

put -- $(quoted "$NAME/$1") $(quoted "$2")

")
  [[ $outcome == SUCCESS* ]] || fail 'somebody else changed the setting first'
fi

# The watch starts right after the revision of the list, so it misses no change.
etcdctl watch "$NAME/" --prefix --rev=$((revision + 1))

"""Works with Python's etcd3: keeps a lease and a watch, and writes and reads. Enter makes it rest, or go on.

The library takes one endpoint, so the program itself moves on to the next one after a failure.
"""
import itertools
import sys
import threading
import time
from urllib.parse import urlparse

import etcd3

toggles = 0
rounds = itertools.count()
lease_id = None


def count_toggles():
    global toggles
    for _ in sys.stdin:
        toggles += 1


def work(etcd):
    global lease_id
    lease_id = lease_id or etcd.lease(300).id
    etcd.add_watch_prefix_callback("/python/", lambda response: print("saw"))
    for round in rounds:
        if toggles % 2 == 1:
            print(f"rests {toggles}")
        while toggles % 2 == 1:
            time.sleep(0.02)
        key = f"/python/{round}"
        etcd.put(key, "a", lease=lease_id)
        etcd.replace(key, "a", "b")
        etcd.delete(key)
        list(etcd.refresh_lease(lease_id))
        time.sleep(0.05)


threading.Thread(target=count_toggles, daemon=True).start()
# The library's thread for watches ends with an exception when its client is closed.
threading.excepthook = lambda _: None
for endpoint in itertools.cycle(map(urlparse, sys.argv[1:])):
    try:
        with etcd3.client(endpoint.hostname, endpoint.port, timeout=2) as client:
            work(client)
    except Exception as error:
        print(f"failed: {error!r}")
        time.sleep(0.1)

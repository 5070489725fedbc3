# Campaigns in an election, and leads until you press Enter. Start it twice to see a handover.
# Each candidate writes a key with a lease, and the oldest key leads.
#
#   pip install aetcd && python3 main.py [candidate]
import asyncio
import os
import sys
from urllib.parse import urlsplit

import aetcd

ENDPOINTS = "http://127.0.0.1:2379"
NAME = "/elections/scheduler"
TTL = 10  # seconds
PREFIX = f"{NAME}/".encode()


async def keep_alive(lease):
    """Renews the lease, and ends the program as soon as that fails."""
    try:
        while (await asyncio.wait_for(lease.refresh(), TTL / 2)).TTL > 0:
            await asyncio.sleep(TTL / 3)
    except (aetcd.ClientError, asyncio.TimeoutError) as error:
        print(repr(error), file=sys.stderr)
    print("the lease is lost", file=sys.stderr)
    os._exit(1)


async def wait_for_turn(client, key):
    """Waits until the key is the oldest. client.lock() would not queue with etcdctl or Go."""
    while True:
        queue = await client.get_prefix(PREFIX, sort_order="ascend", sort_target="create")
        keys = [kv.key for kv in queue]
        if key not in keys:
            sys.exit("the lease is lost")
        if key == keys[0]:
            return
        # Each waiter watches only the key ahead of it, so a handover wakes just one.
        await client.watch_once(keys[keys.index(key) - 1], start_revision=queue.header.revision + 1)


async def main():
    # aetcd talks to one member only.
    host, port = urlsplit(ENDPOINTS.split(",")[0]).netloc.rsplit(":", 1)
    async with aetcd.Client(host, int(port)) as client:
        lease = await client.lease(TTL)
        heartbeat = asyncio.create_task(keep_alive(lease))

        candidate = sys.argv[1] if len(sys.argv) > 1 else "python"
        key = PREFIX + b"%x" % lease.id
        # The fencing token is the revision that creates our key.
        token = (await client.put(key, candidate.encode(), lease=lease)).header.revision
        await wait_for_turn(client, key)

        # Send the token with all you do as leader: a later leader has a higher one.
        print("leading with token", token)
        await asyncio.to_thread(sys.stdin.readline)

        heartbeat.cancel()
        await lease.revoke()  # Deletes our key, so the next in line takes over.


asyncio.run(main())

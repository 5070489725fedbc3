# Registers one instance of a service, and follows all its instances.
# The key is attached to a lease: kill this program, and etcd deletes the key when the lease ends.
#
#   pip install aetcd && python3 main.py [address]
import asyncio
import json
import os
import sys
from urllib.parse import urlsplit

import aetcd

ENDPOINTS = "http://127.0.0.1:2379"
NAME = "/services/api"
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


async def main():
    # aetcd talks to one member only.
    host, port = urlsplit(ENDPOINTS.split(",")[0]).netloc.rsplit(":", 1)
    async with aetcd.Client(host, int(port)) as client:
        lease = await client.lease(TTL)
        heartbeat = asyncio.create_task(keep_alive(lease))

        address = sys.argv[1] if len(sys.argv) > 1 else "127.0.0.1:8080"
        # This is the format that etcd's gRPC resolver reads.
        value = json.dumps({"Op": 0, "Addr": address, "Metadata": None})
        await client.put(PREFIX + address.encode(), value.encode(), lease=lease)

        listed = await client.get_prefix(PREFIX)
        for kv in listed:
            print(kv.key.decode(errors="replace"), kv.value.decode(errors="replace"))

        # The watch starts right after the revision of the list, so it misses no change.
        # When it fails, a service would list and watch again.
        async for event in await client.watch_prefix(PREFIX, start_revision=listed.header.revision + 1):
            print(event.kind, event.kv.key.decode(errors="replace"), event.kv.value.decode(errors="replace"))
        heartbeat.cancel()


asyncio.run(main())

# Reads the settings under a prefix, and follows their changes.
# Given a setting and a value, it changes the setting unless somebody else was faster.
#
#   pip install aetcd && python3 main.py [setting value]
import asyncio
import sys
from urllib.parse import urlsplit

import aetcd

ENDPOINTS = "http://127.0.0.1:2379"
NAME = "/config/app"
PREFIX = f"{NAME}/".encode()


async def main():
    # aetcd talks to one member only.
    host, port = urlsplit(ENDPOINTS.split(",")[0]).netloc.rsplit(":", 1)
    async with aetcd.Client(host, int(port)) as client:
        listed = await client.get_prefix(PREFIX)
        for kv in listed:
            print(kv.key.decode(errors="replace"), kv.value.decode(errors="replace"))

        if len(sys.argv) == 3:
            key = PREFIX + sys.argv[1].encode()
            # The mod revision is that of the last change, or 0 for a key that does not exist.
            seen = next((kv.mod_revision for kv in listed if kv.key == key), 0)
            changed, _ = await client.transaction(
                compare=[client.transactions.mod(key) == seen],
                success=[client.transactions.put(key, sys.argv[2].encode())],
                failure=[],
            )
            if not changed:
                sys.exit("somebody else changed the setting first")

        # The watch starts right after the revision of the list, so it misses no change.
        # When it fails, a service would list and watch again.
        async for event in await client.watch_prefix(PREFIX, start_revision=listed.header.revision + 1):
            print(event.kind, event.kv.key.decode(errors="replace"), event.kv.value.decode(errors="replace"))


asyncio.run(main())

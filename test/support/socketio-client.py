"""Connects with python-socketio's default transports, and prints what happens. Arguments: plain|asyncio URL TOKEN"""
import asyncio
import sys

import socketio

kind, url, token = sys.argv[1:]
client = socketio.Client() if kind == "plain" else socketio.AsyncClient()
client.on("connect", lambda: print("connected", flush=True))
client.on("event", lambda event: print(event, flush=True))
options = {"auth": {"token": token}, "wait_timeout": 60}


async def run():
    await client.connect(url, **options)
    await client.wait()


if kind == "plain":
    client.connect(url, **options)
    client.wait()
else:
    asyncio.run(run())

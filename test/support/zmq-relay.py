"""A ZeroMQ relay for tests: messages published to one port are sent to subscribers at the other."""

import sys

import zmq
from zmq.auth.thread import ThreadAuthenticator

subscribers, publishers, password = sys.argv[1:]
context = zmq.Context()
authenticator = ThreadAuthenticator(context)
authenticator.start()
authenticator.configure_plain(domain="*", passwords={"plenum": password})


def bound(kind, port):
    socket = context.socket(kind)
    socket.plain_server = True
    socket.set_hwm(0)
    socket.bind("tcp://127.0.0.1:" + port)
    return socket


zmq.proxy(bound(zmq.XSUB, publishers), bound(zmq.XPUB, subscribers))

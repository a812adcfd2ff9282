"""ZeroMQ sockets for tests. Each line of stdin is a JSON command, and gets a one-line reply."""

import json
import sys

import zmq
import zmq.auth
from zmq.auth.thread import ThreadAuthenticator

context = zmq.Context()
sockets = {}
authenticator = None


def authenticate(passwords=None, keys=None):
    """Sets the clients that may connect: by password, or by a folder of certificates ("*" allows all)."""
    global authenticator
    if authenticator is None:
        authenticator = ThreadAuthenticator(context)
        authenticator.start()
    if passwords:
        authenticator.configure_plain(domain="*", passwords=passwords)
    if keys:
        authenticator.configure_curve(domain="*", location=keys)


def certificates(folder, names):
    """Writes NAME.key and NAME.key_secret for each, and returns their public and secret keys."""
    return [
        [key.decode() for key in zmq.auth.load_certificate(zmq.auth.create_certificates(folder, name)[1])]
        for name in names
    ]


def open_socket(name, kind, options=None, bind=None, connect=None):
    """Returns the ports of the addresses that it was bound to."""
    socket = sockets[name] = context.socket(getattr(zmq, kind))
    socket.linger = 0
    for option, value in (options or {}).items():
        socket.setsockopt(getattr(zmq, option), value.encode() if isinstance(value, str) else value)
    ports = []
    for address in bind or []:
        socket.bind(address)
        ports.append(int(socket.last_endpoint.decode().rsplit(":")[-1]))
    for address in connect or []:
        socket.connect(address)
    return ports


def send(name, parts):
    sockets[name].send_multipart([part.encode() for part in parts])


def count(name, topic, first, last):
    """Sends the numbers from first to last, each as a message."""
    for number in range(first, last + 1):
        sockets[name].send_multipart([topic.encode(), b"%d" % number])


def receive(name, count, milliseconds):
    """Receives several messages and returns the parts of the last, or null if they do not arrive."""
    for _ in range(count):
        if not sockets[name].poll(milliseconds):
            return None
        parts = sockets[name].recv_multipart()
    return [part.decode("latin1") for part in parts]


def close(name):
    sockets.pop(name).close()


commands = {
    "authenticate": authenticate,
    "certificates": certificates,
    "open": open_socket,
    "send": send,
    "count": count,
    "receive": receive,
    "close": close,
}

for line in sys.stdin:
    command, arguments = json.loads(line)
    try:
        answer = {"result": commands[command](**arguments)}
    except Exception as error:
        answer = {"error": repr(error)}
    print(json.dumps(answer), flush=True)

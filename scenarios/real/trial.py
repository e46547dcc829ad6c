"""Runs one attempt to show a bug on real servers, which listen on 127.0.0.1. The scripts beside this file import it."""
import argparse
import importlib
import inspect
import logging
import os
import socket
import struct
import subprocess
import sys
import tempfile
import traceback

harness = importlib.import_module('proposed-config-in-force')
until = harness.until

JVM = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Dzookeeper.skipACL=no']
USUAL = 'tickTime=2000\ninitLimit=10\nsyncLimit=5\nreconfigEnabled=false\n'


def serve(*servers):
    assert until(lambda: all(server.mode() for server in servers), 90, 0.3), 'a server never served'


def start_alone(server, *flags):
    server.configure([server.line], USUAL + 'standaloneEnabled=false')
    server.start(*JVM, *flags)
    serve(server)


def ask(server, word):
    """Returns the reply to a four-letter word."""
    with socket.create_connection(('127.0.0.1', server.client), 20) as connection:
        connection.sendall(word.encode())
        return b''.join(iter(lambda: connection.recv(4096), b'')).decode()


def send_packet(connection, body):
    connection.sendall(struct.pack('>i', len(body)) + body)


def receive_packet(connection):
    """Returns the next packet's body, which is empty if the server has closed the connection."""
    with connection.makefile('rb', buffering=1) as stream:
        return stream.read(int.from_bytes(stream.read(4), 'big'))


def open_session(server, is_read_only=False):
    """Returns a socket that has asked for a session. Unlike kazoo, it hides no field and never reconnects."""
    connection = socket.create_connection(('127.0.0.1', server.client), 30)
    send_packet(connection, struct.pack('>iqiqi16s?', 0, 0, 40_000, 0, 16, b'', is_read_only))
    receive_packet(connection)
    return connection


def java_client(server, task):
    """Yields each line that ClientTrial.java prints, with the client of the server's release."""
    source = os.path.join(os.path.dirname(os.path.abspath(__file__)), 'ClientTrial.java')
    command = ['java', *JVM, '-cp', server.classpath, source, task, f'127.0.0.1:{server.client}']
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as client:
        for line in client.stdout:
            print(line.strip())
            yield line.strip()
    assert client.returncode == 0, 'the Java client failed'


def children(server):
    client = server.connect()
    client.sync('/')
    names = sorted(set(client.get_children('/')) - {'zookeeper'})
    client.stop()
    print(f's{server.number} ({server.mode()}) has, after a sync: {names}')
    return names


def run_trial(shows_harm, server_count):
    """Exits with 0 if the harm shows or the control has none, with 1 otherwise, and with 2 if the run couldn't be set up."""
    parser = argparse.ArgumentParser(description=shows_harm.__doc__)
    has_control = 'is_control' in inspect.signature(shows_harm).parameters
    parser.set_defaults(control=False)
    if has_control:
        parser.add_argument('--control', action='store_true')
    parser.add_argument('--classpath', default=harness.DEBIAN)
    options = parser.parse_args()
    logging.basicConfig(level=logging.CRITICAL)

    with tempfile.TemporaryDirectory(prefix='zablab-trial-') as folder:
        servers = [harness.Server(folder, number + 1, options.classpath) for number in range(server_count)]
        try:
            is_harmed = shows_harm(servers, options.control) if has_control else shows_harm(servers)
            print('The harm shows.' if is_harmed else 'No harm.')
            code = int(is_harmed == options.control)
        except Exception:
            traceback.print_exc()
            code = 2
        finally:
            for server in servers:
                server.kill()

    sys.stdout.flush()
    os._exit(code)  # kazoo's threads keep trying to connect

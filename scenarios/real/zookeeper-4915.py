#!/usr/bin/env python3
"""Shows a container that's never deleted, because it never had a child. Needs Java and kazoo.

    zookeeper-4915.py [--control] [--classpath 'apache-zookeeper-bin/lib/*']

Exits with 0 if the harm shows, or if the control has none.
"""
import sys

sys.dont_write_bytecode = True
from trial import run_trial, start_alone, until

from kazoo.protocol.serialization import Create2
from kazoo.security import OPEN_ACL_UNSAFE

CONTAINER_FLAG = 4
# The fix deletes such a container after five minutes.
WAIT_SECONDS = 310


class CreateContainer(Create2):
    """kazoo has no call for this request."""
    type = 19


def unused_container(servers, is_control):
    """Two containers are created, and only one is used. The control sets a limit for unused ones."""
    server, = servers
    limit = ['-Dznode.container.maxNeverUsedIntervalMs=5000'] if is_control else []
    start_alone(server, '-Dznode.container.checkIntervalMs=1000', *limit)
    client = server.connect()
    for path in ('/unused', '/used'):
        created = client.handler.async_result()
        client._call(CreateContainer(path, b'', OPEN_ACL_UNSAFE, CONTAINER_FLAG), created)
        created.get()

    if until(lambda: client.exists('/unused') is None, WAIT_SECONDS, 1):
        print('The unused container is deleted.')
        return False

    client.delete(client.create('/used/child'))
    assert until(lambda: client.exists('/used') is None, 60), 'no cleanup ran'
    names = sorted(client.get_children('/'))
    print(f'After {WAIT_SECONDS} s, a cleanup deletes the used container, and leaves {names}.')
    return 'unused' in names


if __name__ == '__main__':
    run_trial(unused_container, 1)

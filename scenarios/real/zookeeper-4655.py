#!/usr/bin/env python3
"""Shows a watch event that lacks its transaction's zxid. Needs Java and kazoo.

    zookeeper-4655.py [--classpath 'apache-zookeeper-bin/lib/*']

Exits with 0 if the harm shows.
"""
import struct
import sys

sys.dont_write_bytecode = True
from trial import open_session, receive_packet, run_trial, send_packet, start_alone

EXISTS = 3
NOTIFICATION_XID = -1


def event_without_zxid(servers):
    """One client watches a znode, and another creates it."""
    server, = servers
    start_alone(server)
    watcher = open_session(server)
    send_packet(watcher, struct.pack('>iii2s?', 1, EXISTS, 2, b'/a', True))
    receive_packet(watcher)

    _, stat = server.connect().create('/a', include_data=True)
    xid, zxid = struct.unpack_from('>iq', receive_packet(watcher))
    assert xid == NOTIFICATION_XID
    print(f'/a is created at zxid {stat.czxid:#x}, and its event says {zxid:#x}.')
    return zxid != stat.czxid


if __name__ == '__main__':
    run_trial(event_without_zxid, 1)

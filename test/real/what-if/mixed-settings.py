#!/usr/bin/env python3
"""Prints what three real servers on loopback do when their settings differ. test/scenario/rolling-changes.slow.test.ts has the same cases.

Run it from a checkout's root. It needs Java, Debian's zookeeper, and kazoo.
"""
import importlib
import logging
import sys
import tempfile
import time

sys.dont_write_bytecode = True
sys.path.insert(0, 'scenarios/real')
harness = importlib.import_module('proposed-config-in-force')


def restart(server, setting='', buffer=8000000):
    server.kill()
    with open(f'{server.folder}/zoo.cfg', 'a') as file:
        file.write(f'\n{setting}\n')
    server.start('-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', f'-Djute.maxbuffer={buffer}')


def await_serving(*servers):
    assert harness.until(lambda: all(each.mode() for each in servers), 180, 0.2)


def count_logged(server, text):
    with open(f'{server.folder}/log', errors='replace') as log:
        return log.read().count(text)


def granted_ms(server):
    client = server.connect()
    granted = client.command(b'cons').split('to=')[1].split(',')[0]
    client.stop()
    return granted


def compare(s1, s2, s3):
    restart(s2)
    restart(s3)
    await_serving(s2, s3)

    restart(s1, 'maxSessionTimeout=8000', buffer=1048575)
    await_serving(s1)
    print(f'asked for 20 s: s1 grants {granted_ms(s1)} ms, s2 grants {granted_ms(s2)} ms')

    client = s2.connect()
    client.create('/big', bytes(3000000))
    client.stop()
    time.sleep(5)
    print(f'after a 3 MB write: s1 is {s1.mode()}, and logged "Unreasonable length" {count_logged(s1, "Unreasonable length")} times')
    restart(s1)
    await_serving(s1)
    print(f'with the higher limit: s1 is {s1.mode()}')

    restart(s1, 'tickTime=100')
    await_serving(s1)
    before = count_logged(s1, 'Read timed out')
    time.sleep(20)
    print(f'with tickTime=100: s1 timed out {count_logged(s1, "Read timed out") - before} times in 20 s')


logging.basicConfig(level=logging.CRITICAL)
with tempfile.TemporaryDirectory() as folder:
    ensemble = [harness.Server(folder, number, harness.DEBIAN) for number in (1, 2, 3)]
    try:
        for each in ensemble:
            each.configure([other.line for other in ensemble], 'tickTime=2000\ninitLimit=10\nsyncLimit=5\n4lw.commands.whitelist=srvr,cons')
        compare(*ensemble)
    finally:
        for each in ensemble:
            each.kill()

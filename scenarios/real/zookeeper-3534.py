#!/usr/bin/env python3
"""Shows an observer and a voter that answer each other's notifications without a pause. Needs Java, kazoo, and an SLF4J binding on the classpath.

    zookeeper-3534.py [--control] [--classpath 'apache-zookeeper-bin/lib/*']

Exits with 0 if the harm shows, or if the control has none.
"""
import sys
import time

sys.dont_write_bytecode = True
from trial import JVM, USUAL, run_trial, serve, until

SECONDS = 3
# A server's timer repeats its vote at most five times a second.
TIMED_NOTIFICATIONS_MAX = 50


def count_notifications(server):
    with open(f'{server.folder}/log', errors='replace') as log:
        return log.read().count('Notification: ')


def notification_storm(servers, is_control):
    """Both voters crash, and one restarts, a round behind the observer. The control restarts the observer too."""
    voter, other, observer = servers
    for server in servers:
        server.configure([voter.line, other.line, observer.line.replace('participant', 'observer')], USUAL)
        server.start(*JVM)
    serve(*servers)

    voter.kill()
    other.kill()
    if is_control:
        observer.kill()
        observer.start(*JVM)
    observer.write('log', '')
    voter.start(*JVM)
    assert until(lambda: observer.has_logged('n.sid:1,'), 90), 'the observer never heard from the voter'

    before = count_notifications(observer)
    time.sleep(SECONDS)
    count = count_notifications(observer) - before
    print(f'Notifications that the observer gets in {SECONDS} s: {count}')
    return count > TIMED_NOTIFICATIONS_MAX


if __name__ == '__main__':
    run_trial(notification_storm, 3)

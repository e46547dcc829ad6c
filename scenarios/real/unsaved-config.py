#!/usr/bin/env python3
"""Shows two real leaders at once, after one server has failed to save a committed configuration. Needs Java and kazoo.

    unsaved-config.py [--control] [--classpath 'apache-zookeeper-3.9.4-bin/lib/*']

--control lets the server save it. Exits with 0 if there are two leaders, or if the control has one.
"""
import os
import sys

sys.dont_write_bytecode = True
from trial import JVM, children, run_trial, serve, until

SETTINGS = 'standaloneEnabled=false\ninitLimit=10\nsyncLimit=5'
QUICK_JVM = [flag for flag in JVM if 'skipACL' not in flag]


def run(servers, is_control):
    """The only voter adds two more, and can't create the temporary file through which it updates zoo.cfg."""
    first, *joiners = servers
    for server in servers:
        server.configure(sorted({first.line, server.line}), SETTINGS)
        server.start(*QUICK_JVM)
        serve(server)

    # Even root can't open a directory for writing.
    obstacle = os.path.join(first.folder, 'zoo.cfg.tmp')
    if not is_control:
        os.mkdir(obstacle)
    admin = first.connect()
    admin.reconfig(joining=','.join(server.line for server in joiners), leaving=None, new_members=None)
    admin.stop()
    print(f'The reconfiguration succeeded. s1 logged {"an" if first.has_logged("Error closing file") else "no"} error.')
    if not is_control:
        os.rmdir(obstacle)

    first.kill()
    assert until(lambda: 'leader' in [server.mode() for server in joiners], 60, 0.3), 's2 and s3 elected no leader'
    serve(*joiners)
    joiners[0].connect().create('/through-s2')
    first.start(*QUICK_JVM)
    serve(first)
    first.connect().create('/through-s1')

    trees = [children(server) for server in servers]
    return [server.mode() for server in servers].count('leader') == 2 and trees[0] != trees[1]


if __name__ == '__main__':
    run_trial(run, 3)

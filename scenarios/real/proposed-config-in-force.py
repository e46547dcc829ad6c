#!/usr/bin/env python3
"""Two ZooKeeper leaders serve at once, after a reconfiguration that nobody committed.

Five real servers on 127.0.0.1, SIGSTOP and SIGKILL, and nothing else. 1, 2 and 3 vote; 5 has joined them without a vote, and 4 is joining. The leader
proposes a configuration of itself, 4 and 5 while the other two voters stand still, so it cannot be committed. But 4 takes it into force with its
first synchronisation. Once the leader is dead, 4 and 5 elect one of them by the new configuration, and the two old voters one by the old.

    proposed-config-in-force.py [--control] [--classpath JARS]

--control has 4 join before, and leaves all else as it is: then no second leader is elected. Needs Java and kazoo; takes a minute. JARS are ZooKeeper's
and those that it needs, as in 'apache-zookeeper-3.9.4-bin/lib/*'; without them Debian's package is used. Exit code 0: two leaders, or none in the control.
"""
import argparse
import logging
import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time

try:
    from kazoo.client import KazooClient
except ModuleNotFoundError:
    sys.exit('This script needs kazoo, a ZooKeeper client: pip install kazoo, or the Debian package python3-kazoo')

DEBIAN = '/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar'
TICK_MS = 1000
# A joining server is stopped while it reads the leader's snapshot: 54 MB take long enough to meet that moment.
NODES = 60
NODE_BYTES = 900_000


def free_ports(count):
    held = [socket.create_server(('127.0.0.1', 0)) for _ in range(count)]
    ports = [each.getsockname()[1] for each in held]
    for each in held:
        each.close()
    return ports


def until(is_so, seconds, every=0.1):
    end = time.time() + seconds
    while time.time() < end:
        if is_so():
            return True
        time.sleep(every)
    return False


class Server:
    def __init__(self, folder, number, classpath):
        self.number, self.classpath, self.process = number, classpath, None
        self.folder = os.path.join(folder, f's{number}')
        self.client, self.quorum, self.election = free_ports(3)
        self.line = f'server.{number}=127.0.0.1:{self.quorum}:{self.election}:participant;127.0.0.1:{self.client}'

    def configure(self, members, setting=''):
        os.makedirs(os.path.join(self.folder, 'data'))
        self.write('data/myid', str(self.number))
        self.write('members', ''.join(f'{line}\n' for line in members))
        self.write('zoo.cfg', f'''tickTime={TICK_MS}
initLimit=60
syncLimit=60
dataDir={self.folder}/data
dynamicConfigFile={self.folder}/members
reconfigEnabled=true
admin.enableServer=false
4lw.commands.whitelist=srvr
{setting}
''')

    def write(self, name, text):
        with open(os.path.join(self.folder, name), 'w') as file:
            file.write(text)

    def start(self, *flags):
        properties = ['-Dzookeeper.skipACL=yes', '-Djute.maxbuffer=4000000', '-Dorg.slf4j.simpleLogger.showDateTime=true']
        with open(os.path.join(self.folder, 'log'), 'a') as log:
            self.process = subprocess.Popen(
                ['java', '-Xmx400m', *properties, *flags, '-cp', self.classpath,
                 'org.apache.zookeeper.server.quorum.QuorumPeerMain', f'{self.folder}/zoo.cfg'],
                stdout=log, stderr=log)

    def signal(self, what):
        self.process.send_signal(what)

    def kill(self):
        if self.process is not None:
            self.process.kill()
            self.process.wait()
            self.process = None

    def has_logged(self, text):
        with open(os.path.join(self.folder, 'log'), errors='replace') as log:
            return text in log.read()

    def mode(self):
        """leader, follower or observer; None while it serves nobody."""
        try:
            with socket.create_connection(('127.0.0.1', self.client), 1) as connection:
                connection.settimeout(2)
                connection.sendall(b'srvr')
                answer = b''.join(iter(lambda: connection.recv(4096), b'')).decode()
        except OSError:
            return None
        return next((line[6:] for line in answer.splitlines() if line.startswith('Mode: ')), None)

    def connect(self, **options):
        client = KazooClient(hosts=f'127.0.0.1:{self.client}', timeout=20.0, **options)
        client.start(timeout=20)
        return client


def main():
    parser = argparse.ArgumentParser(description='Two ZooKeeper leaders at once.')
    parser.add_argument('--control', action='store_true')
    parser.add_argument('--classpath', default=DEBIAN)
    options = parser.parse_args()
    logging.basicConfig(level=logging.CRITICAL)
    folder = tempfile.mkdtemp(prefix='two-leaders-')
    servers = {number: Server(folder, number, options.classpath) for number in range(1, 6)}
    begun = time.time()

    def say(text):
        print(f'{time.time() - begun:6.1f}  {text}', flush=True)

    def serve(*numbers, seconds=90):
        return until(lambda: all(servers[number].mode() for number in numbers), seconds)

    try:
        is_harmed = run(servers, options.control, say, serve)
        print('The harm shows.' if is_harmed else 'No harm.')
        return int(is_harmed == options.control)
    finally:
        for server in servers.values():
            server.kill()
        shutil.rmtree(folder, ignore_errors=True)


def run(servers, is_control, say, serve):
    """Do two lead at once?"""
    voters = [servers[number].line for number in (1, 2, 3)]
    for number in (1, 2, 3):
        servers[number].configure(voters)
        servers[number].start()
    serve(1, 2, 3)
    leader = next(number for number in (1, 2, 3) if servers[number].mode() == 'leader')
    others = [number for number in (1, 2, 3) if number != leader]
    client = servers[leader].connect()
    for i in range(NODES):
        client.create(f'/large{i}', b'x' * NODE_BYTES)
    for number in (4, 5):
        servers[number].configure([*voters, servers[number].line])
    servers[5].start()
    serve(5)
    say(f'{leader} leads 1, 2 and 3; 5 has joined them without a vote')

    servers[4].start()
    if is_control:
        serve(4)
        say('control: 4 has joined before the reconfiguration')
    else:
        until(lambda: servers[4].has_logged('Getting a snapshot'), 60, 0.002)
        servers[4].signal(signal.SIGSTOP)
        say('4 is joining, and is paused while it reads the snapshot')
    for number in others:
        servers[number].signal(signal.SIGSTOP)
    joining = f'{servers[4].line},{servers[5].line}'
    answer = client.reconfig_async(joining=joining, leaving=','.join(map(str, others)), new_members=None, from_config=-1)
    time.sleep(1.5)
    say(f'{others[0]} and {others[1]} stand still; a reconfiguration to {leader}, 4 and 5 is proposed; committed: {answer.ready()}')
    if not is_control:
        servers[4].signal(signal.SIGCONT)
        serve(4, seconds=50)

    for number in (1, 2, 3):
        servers[number].kill()
    say(f'kill -9 of 1, 2 and 3; {others[0]} and {others[1]} start again')
    for number in others:
        servers[number].start()

    def leads(half):
        return 'leader' in [servers[number].mode() for number in half]
    until(lambda: leads(others), 180)
    until(lambda: leads((4, 5)), 20)
    leaders = [number for number in (4, 5, *others) if servers[number].mode() == 'leader']
    say(f'leaders now: {", ".join(map(str, leaders)) or "none"}')
    if len(leaders) == 2:
        for number in leaders:
            node = servers[number].connect()
            node.create('/x', f'by {number}'.encode())
            data, stat = node.get('/x')
            say(f'{number} creates /x and reads {data!r}, zxid {stat.czxid:#x}')
    return len(leaders) == 2


if __name__ == '__main__':
    code = main()
    sys.stdout.flush()
    os._exit(code)  # kazoo's threads go on trying to connect

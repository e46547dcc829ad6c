#!/usr/bin/env python3
"""Plays one cell of a map of outages on real servers, on loopback. Usage: stalls.py CELL ZOOKEEPER_JAR

Server N listens on 127.77.N.N. Server A reaches B directly, unless that link will be cut. Then it goes through a
proxy on 127.77.A.B. A cut holds all data, and fills the proxy's backlog so that new connections time out.
A hung disk is a preloaded fsync that waits while a file exists. It needs Linux, Java, and a C compiler.
"""
import os
import select
import shutil
import socket
import struct
import subprocess
import sys
import tempfile
import threading
import time

CELLS = {
    # East is s1 and s2, mid is s3, and west is s4 and s5. s3 leads.
    'unheard-winner': dict(size=5, cut=[(3, 4), (3, 5)], kill=1, cure=3),
    'mirror-control': dict(size=5, cut=[(3, 1), (3, 2)], kill=4),
    'leader-cannot-log': dict(size=3, cut=[(3, 1)], hang=3, cure=3),
}
CLIENT, QUORUM, ELECTION = 22181, 22888, 23888
WATCH_S = 150
SHIM = r'''#define _GNU_SOURCE
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>
static void hang(void) { while (access(getenv("HANG"), F_OK) == 0) usleep(200000); }
int fsync(int fd) { hang(); return syscall(SYS_fsync, fd); }
int fdatasync(int fd) { hang(); return syscall(SYS_fdatasync, fd); }
'''

cell, jar = CELLS[sys.argv[1]], sys.argv[2]
ids = range(1, cell['size'] + 1)
proxied = cell['cut'] + [(b, a) for a, b in cell['cut']]
is_cut, servers, kept = threading.Event(), {}, []
home = tempfile.mkdtemp(prefix='outages-')
began = time.time()


def say(text):
    print(f'{time.time() - began:6.1f} s  {text}', flush=True)


def address(a, b):
    return f'127.77.{a}.{b}' if (a, b) in proxied else f'127.77.{b}.{b}'


def spawn(work, *args):
    threading.Thread(target=work, args=args, daemon=True).start()


def relay(near, a, b, port):
    far = None
    try:
        far = socket.create_connection((address(b, b), port))
        kept.extend([near, far])
        while True:
            for source in select.select([near, far], [], [])[0]:
                data = source.recv(65536)
                if is_cut.is_set():
                    return
                if not data:
                    raise OSError
                # An election's first message names the address to call back, which would avoid the proxy.
                if source is near and port == ELECTION and data[:6] == b'\xff' * 6:
                    data = data.replace(f'{address(a, a)}:{ELECTION}'.encode(), f'{address(b, a)}:{ELECTION}'.encode(), 1)
                (far if source is near else near).sendall(data)
    except OSError:
        near.close()
        if far is not None:
            far.close()


def proxy(a, b, port):
    listener = socket.create_server((address(a, b), port))
    while not is_cut.is_set():
        if select.select([listener], [], [], 0.1)[0]:
            spawn(relay, listener.accept()[0], a, b, port)
    listener.listen(0)
    filler = socket.socket()
    filler.setblocking(False)
    filler.connect_ex((address(a, b), port))
    kept.extend([listener, filler])


def start(n):
    data = f'{home}/s{n}'
    os.mkdir(data)
    open(f'{data}/myid', 'w').write(str(n))
    lines = ['tickTime=1000', 'initLimit=10', 'syncLimit=5', f'dataDir={data}', f'clientPort={CLIENT}',
             f'clientPortAddress={address(n, n)}', 'admin.enableServer=false', 'maxClientCnxns=0', 'preAllocSize=64']
    lines += [f'server.{m}={address(n, m)}:{QUORUM}:{ELECTION}' for m in ids]
    open(f'{data}/zoo.cfg', 'w').write('\n'.join(lines))
    logger = os.path.join(os.path.dirname(jar), 'slf4j-simple.jar')
    servers[n] = subprocess.Popen(
        ['java', '-Xmx48m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dzookeeper.jmx.log4j.disable=true',
         '-Dorg.slf4j.simpleLogger.showDateTime=true', '-cp', f'{jar}:{logger}',
         'org.apache.zookeeper.server.quorum.QuorumPeerMain', f'{data}/zoo.cfg'],
        env={**os.environ, 'LD_PRELOAD': f'{home}/hang.so', 'HANG': f'{data}/hang'},
        stdout=open(f'{home}/s{n}.log', 'w'), stderr=subprocess.STDOUT)


def mode(n):
    try:
        with socket.create_connection((address(n, n), CLIENT), 2) as link:
            link.sendall(b'srvr')
            text = link.makefile().read()
        return text.split('Mode: ')[1].split()[0] if 'Mode: ' in text else 'not serving'
    except OSError:
        return 'down'


def writes(n):
    """Opens a session on one server, sets the root's data, and closes the session."""
    try:
        with socket.create_connection((address(n, n), CLIENT), 1.5) as link:
            reader = link.makefile('rb')

            def ask(body):
                link.sendall(struct.pack('>i', len(body)) + body)
                return reader.read(struct.unpack('>i', reader.read(4))[0])

            ask(struct.pack('>iqiqi16s?', 0, 0, 20000, 0, 16, b'', False))
            error = struct.unpack('>iqi', ask(struct.pack('>iii1si1si', 1, 5, 1, b'/', 1, b'x', -1))[:16])[2]
            ask(struct.pack('>ii', 2, -11))
            return error == 0
    except (OSError, struct.error):
        return False


def watch(seconds, stops_when_up=False):
    """Tries a write through each live server in turn, and prints every change. Returns whether the last round worked."""
    end, last = time.time() + seconds, None
    while True:
        live = [n for n in servers if servers[n].poll() is None]
        works = any(writes(n) for n in live)
        state = ('writes work' if works else 'NO WRITES') + ': ' + ', '.join(f's{n} {mode(n)}' for n in live)
        if state != last:
            say(state)
        last = state
        if time.time() > end or (works and stops_when_up):
            return works
        time.sleep(1)


def wait_for(some, wanted):
    end = time.time() + 180
    while not all(mode(n) in wanted for n in some):
        assert time.time() < end, 'the ensemble did not start'
        time.sleep(1)


try:
    subprocess.run(['cc', '-shared', '-fPIC', '-x', 'c', '-o', f'{home}/hang.so', '-'], input=SHIM.encode(), check=True)
    for a, b in proxied:
        for port in (QUORUM, ELECTION):
            spawn(proxy, a, b, port)

    # A bare quorum with s3 as its highest ID elects s3.
    first = [n for n in ids if 3 - cell['size'] // 2 <= n <= 3]
    for group in (first, [n for n in ids if n not in first]):
        for n in group:
            start(n)
        wait_for(group, ('leader', 'follower'))
    assert mode(3) == 'leader' and watch(3)

    began = time.time()
    say('cut ' + ', '.join(f's{a} <> s{b}' for a, b in cell['cut']))
    is_cut.set()
    assert watch(20), 'the cut alone must do no harm'

    began = time.time()
    if 'kill' in cell:
        say(f"kill s{cell['kill']}")
        servers[cell['kill']].kill()
    else:
        say(f"the disk of s{cell['hang']} hangs")
        open(f"{home}/s{cell['hang']}/hang", 'w').close()
    works = watch(WATCH_S if 'cure' in cell else 45)
    say('still up' if works else 'still down')

    if not works and 'cure' in cell:
        began = time.time()
        say(f"kill s{cell['cure']}")
        servers[cell['cure']].kill()
        say('cured' if watch(WATCH_S, stops_when_up=True) else 'not cured')
finally:
    for server in servers.values():
        server.kill()
        server.wait()
    for n in servers:
        shutil.rmtree(f'{home}/s{n}')
    print('The logs are in', home, file=sys.stderr)

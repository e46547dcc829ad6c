// Programs that are written unlike the reference solutions: a Raft with one `save` helper and many ways to store its
// log, and a Multi-Paxos.

import { readFileSync } from 'node:fs';

const STARTER = readFileSync('docs/labs/07-a-log-of-your-own/starter.ts', 'utf8');

const inStarter = (server: string): string => STARTER.replace(/^class Server \{[^]*?^\}/m, () => server);

const STATE_MACHINE = `
  kv = {}; seen = {}; waiting = {}; done = 0;
  execute(r) {
    if (!r) return;
    if ((this.seen[r.client]?.n ?? 0) < r.n) {
      if (r.op != 'get') this.kv[r.key] = (r.op == 'put' ? '' : (this.kv[r.key] ?? '')) + r.value;
      this.seen[r.client] = { n: r.n, result: r.op == 'get' ? (this.kv[r.key] ?? '') : '' };
    }
    if (this.waiting[r.client] == r.n) answer(r, this.seen[r.client].result);
  }
  majority(count) { return 2 * count > this.peers.length + 1; }`;

/** Each layout converts the state `s` to the disk's keys, and the disk `d` back. */
export const LAYOUTS = {
  'one list': ['{ term: s.term, voted: s.voted, snap: s.cp, log: s.items }', '{ ...d, cp: d.snap, items: d.log }'],
  'one object with unusual names': ['{ hard: s }', 'd.hard'],
  'one JSON text': ['{ blob: JSON.stringify(s) }', 'JSON.parse(d.blob)'],
  'a list with a dummy entry': [
    '{ meta: [s.term, s.voted], cp: s.cp, entries: [{ term: s.cp.term }, ...s.items] }',
    '{ term: d.meta[0], voted: d.meta[1], cp: d.cp, items: d.entries.slice(1) }',
  ],
  'a key per entry, from 0': [
    '{ term: s.term, voted: s.voted, cp: s.cp, ...Object.fromEntries(s.items.map((e, i) => ["e" + (s.cp.at + i), [e.term, e.r]])) }',
    '{ ...d, items: Object.keys(d).filter((k) => /^e/.test(k)).map((_, i) => d["e" + (d.cp.at + i)]).map(([term, r]) => ({ term, r })) }',
  ],
  'pages of entries': [
    '{ term: s.term, voted: s.voted, cp: s.cp, page0: s.items.slice(0, 2), page1: s.items.slice(2) }',
    '{ ...d, items: [...d.page0, ...d.page1] }',
  ],
} as const;

/** It prints its log before each write, so that a test knows what the disk means. */
export function studentRaft(layout: keyof typeof LAYOUTS): string {
  const [write, read] = LAYOUTS[layout];
  return inStarter(`class Server {${STATE_MACHINE}
  term = 0; voted = null; items = []; cp = { at: 0, term: 0, kv: {}, seen: {} }; role = 'follower'; leader = null;
  constructor(me, servers, d) {
    this.me = me;
    this.peers = servers.filter((each) => each != me);
    this.keys = Object.keys(d);
    if (this.keys.length > 0) Object.assign(this, ${read});
    if (this.cp.at > 0) this.restore();
    this.tell();
    timer('election', 150, 300);
  }
  tell() { log(JSON.stringify([this.cp.at, this.items.map((e) => [e.term, e.r.client + e.r.n, e.r.now])])); }
  save() {
    const s = { term: this.term, voted: this.voted, cp: this.cp, items: this.items };
    const values = ${write};
    this.tell();
    persist({ ...Object.fromEntries(this.keys.map((key) => [key, null])), ...values });
    this.keys = Object.keys(values);
  }
  restore() {
    Object.assign(this, { kv: { ...this.cp.kv }, seen: { ...this.cp.seen }, done: this.cp.at });
    appliedSnapshot(this.done);
  }
  get last() { return this.cp.at + this.items.length; }
  termAt(i) { return i == this.cp.at ? this.cp.term : this.items[i - this.cp.at - 1].term; }
  onRequest(r) {
    if (this.role != 'leader') return refuse(r, this.leader);
    this.waiting[r.client] = r.n;
    this.items.push({ term: this.term, r });
    this.save();
    this.peers.forEach((peer) => this.push(peer));
    this.advance();
  }
  push(to) {
    const prev = this.next[to] - 1;
    if (prev < this.cp.at) return send(to, { type: 'install', term: this.term, cp: this.cp });
    send(to, { type: 'append', term: this.term, prev, prevTerm: this.termAt(prev), entries: this.items.slice(prev - this.cp.at), commit: this.done });
  }
  advance() {
    for (let i = this.last; i > this.done; i--)
      if (this.termAt(i) == this.term && this.majority(1 + this.peers.filter((peer) => this.match[peer] >= i).length)) this.commit(i);
  }
  commit(index) {
    while (this.done < index) {
      const entry = this.items[this.done++ - this.cp.at];
      apply(this.done, entry);
      this.execute(entry.r);
    }
    if (this.done - this.cp.at < 12) return;
    const cp = { at: this.done, term: this.termAt(this.done), kv: { ...this.kv }, seen: { ...this.seen } };
    Object.assign(this, { items: this.items.slice(cp.at - this.cp.at), cp });
    this.save();
  }
  tally(voter) {
    if (!this.majority(this.votes.add(voter).size)) return;
    Object.assign(this, { role: 'leader', match: {}, next: Object.fromEntries(this.peers.map((peer) => [peer, this.last + 1])) });
    lead(this.term);
    this.onTimer('beat');
  }
  onMessage(from, m) {
    if (m.term > this.term) {
      Object.assign(this, { term: m.term, voted: null, role: 'follower' });
      this.save();
    }
    if (m.type == 'ask') {
      const fresh = (m.lastTerm - this.termAt(this.last) || m.last - this.last) >= 0;
      const ok = m.term == this.term && (this.voted ?? from) == from && fresh;
      if (ok) { this.voted = from; this.save(); timer('election', 150, 300); }
      send(from, { type: 'vote', term: this.term, ok });
    } else if (m.type == 'vote') {
      if (this.role == 'candidate' && m.term == this.term && m.ok) this.tally(from);
    } else if (m.type == 'ack') {
      if (this.role != 'leader' || m.term != this.term) return;
      if (m.ok) this.match[from] = Math.max(this.match[from] ?? 0, m.match);
      this.next[from] = Math.min(this.last, Math.max(this.match[from] ?? 0, m.match)) + 1;
      this.advance();
    } else this.follow(from, m);
  }
  follow(from, m) {
    const ack = (ok, match) => send(from, { type: 'ack', term: this.term, ok, match });
    if (m.term < this.term) return ack(false, this.done);
    Object.assign(this, { role: 'follower', leader: from });
    timer('election', 150, 300); // heard from the leader
    if (m.type == 'install') {
      if (m.cp.at <= this.done) return ack(true, m.cp.at);
      const agrees = m.cp.at <= this.last && this.termAt(m.cp.at) == m.cp.term;
      Object.assign(this, { items: agrees ? this.items.slice(m.cp.at - this.cp.at) : [], cp: m.cp });
      this.save();
      this.restore();
      return ack(true, m.cp.at);
    }
    if (m.prev < this.cp.at || m.prev > this.last || this.termAt(m.prev) != m.prevTerm) return ack(false, this.done);
    if (m.entries.some((e, i) => m.prev + i >= this.last || this.termAt(m.prev + i + 1) != e.term)) {
      this.items = this.items.slice(0, m.prev - this.cp.at).concat(m.entries);
      this.save();
    }
    this.commit(Math.min(m.commit, m.prev + m.entries.length));
    ack(true, m.prev + m.entries.length);
  }
  onTimer(name) {
    if (name == 'beat') {
      if (this.role != 'leader') return;
      this.peers.forEach((peer) => this.push(peer));
      return timer('beat', 50);
    }
    timer('election', 150, 300); // try again
    if (this.role == 'leader') return;
    Object.assign(this, { term: this.term + 1, voted: this.me, role: 'candidate', votes: new Set() });
    this.save();
    for (const peer of this.peers) send(peer, { type: 'ask', term: this.term, last: this.last, lastTerm: this.termAt(this.last) });
    this.tally(this.me);
  }
}`);
}

/**
 * A new leader learns the accepted values from the promises, so it may lead without an applied entry. It has no
 * snapshots.
 */
export const MULTI_PAXOS = inStarter(`class Server {${STATE_MACHINE}
  slots = {}; chosen = {}; ballot = 0; active = false; promises = null;
  constructor(me, servers, disk) {
    Object.assign(this, { me, servers, peers: servers.filter((each) => each != me), promised: disk.promised ?? 0 });
    for (const [key, slot] of Object.entries(disk)) if (key.startsWith('acc:')) this.slots[key.slice(4)] = slot;
    timer('suspect', 150, 300);
    timer('tick', 50);
  }
  all(m) { for (const to of this.servers) send(to, m); }
  promise(b) {
    if (b > this.promised) persist({ promised: (this.promised = b) });
    if (b > this.ballot) Object.assign(this, { active: false, promises: null });
    timer('suspect', 150, 300);
  }
  propose(slot, v) {
    this.open[slot] = { v, acks: new Set() };
    this.all({ kind: 'p2a', b: this.ballot, slot, v });
  }
  learn(slot, v) {
    for (this.chosen[slot] = v; this.done + 1 in this.chosen; this.execute(this.chosen[this.done])) apply(++this.done, this.chosen[this.done]);
  }
  onRequest({ client, n, op, key, value }) {
    if (!this.active) return refuse({ client, n });
    this.waiting[client] = n;
    this.propose(++this.top, { client, n, op, key, value });
  }
  takeOver() {
    const best = {};
    for (const [slot, each] of Object.values(this.promises).flatMap(Object.entries)) if (!best[slot] || each.b > best[slot].b) best[slot] = each;
    Object.assign(this, { active: true, promises: null, open: {}, top: Math.max(0, ...Object.keys(best)) });
    lead(this.ballot);
    for (let slot = this.done + 1; slot <= this.top; slot++) this.propose(slot, best[slot]?.v ?? null);
  }
  onMessage(from, m) {
    if (m.kind == 'p1a' && m.b >= this.promised) {
      this.promise(m.b);
      send(from, { kind: 'p1b', b: m.b, slots: this.slots });
    } else if (m.kind == 'p1b' && this.promises && m.b == this.ballot) {
      this.promises[from] = m.slots;
      if (this.majority(Object.keys(this.promises).length)) this.takeOver();
    } else if (m.kind == 'p2a' && m.b >= this.promised) {
      this.promise(m.b);
      persist({ ['acc:' + m.slot]: (this.slots[m.slot] = { b: m.b, v: m.v }) });
      send(from, { kind: 'p2b', b: m.b, slot: m.slot });
    } else if (m.kind == 'p2b' && this.active && m.b == this.ballot && this.open[m.slot]) {
      if (!this.majority(this.open[m.slot].acks.add(from).size)) return;
      this.learn(m.slot, this.open[m.slot].v);
      delete this.open[m.slot];
    } else if (m.kind == 'alive') {
      if (m.b >= this.promised) this.promise(m.b);
      if (m.done > this.done) send(from, { kind: 'need', after: this.done });
    } else if (m.kind == 'need') {
      send(from, { kind: 'chosen', values: Object.entries(this.chosen).filter(([slot]) => slot > m.after) });
    } else if (m.kind == 'chosen') for (const [slot, v] of m.values) this.learn(slot, v);
  }
  onTimer(name) {
    if (name == 'tick') {
      timer('tick', 50);
      if (!this.active) return;
      for (const [slot, { v }] of Object.entries(this.open)) this.all({ kind: 'p2a', b: this.ballot, slot: Number(slot), v });
      return this.all({ kind: 'alive', b: this.ballot, done: this.done });
    }
    Object.assign(this, { ballot: 10 * Math.floor(this.promised / 10 + 1) + Number(this.me[1]), active: false, promises: {} });
    this.promise(this.ballot);
    this.all({ kind: 'p1a', b: this.ballot });
  }
}`);

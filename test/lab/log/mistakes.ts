// Wrong solutions of lab 7, each with one mistake: a broken rule of figure 2 of the Raft paper, or a well-known slip.
// They're listed under the step that must catch them.

import { edited, ENTRY_BY_ENTRY, PAXOS, RAFT, readIndex, REPEATED, WITHOUT_NO_OP, ZAB, type Edits } from './edits.ts';

type ByStep = Readonly<Record<number, Readonly<Record<string, Edits>>>>;

/** Lets nextIndex drop below matchIndex, so that a wrong matchIndex loses data instead of starting a message loop. */
const BACKS_UP_FREELY = ['Math.max(this.match[from]!, at) + 1', 'at + 1'] as const;
const COMPARED = 'lastTerm > mine || (lastTerm === mine && last >= this.last)';
const WRITTEN =
  '    if (Object.keys(changes).length > 0) persist(changes);\n    const match = index + entries.length;\n';
const COMMITTED = '    if (Math.min(commit, match) > this.commit) {\n      this.commit = Math.min(commit, match);';

const RAFT_MISTAKES: ByStep = {
  2: {
    "doesn't persist its own entries": [['    persist({ [`log/${this.last}`]: this.log.at(-1) });\n', '']],
    'replies before it persists': [
      [
        '    this.waiting[r.client] = r;\n',
        "    if (r.op !== 'get') answer(r, '');\n    this.waiting[r.client] = r;\n",
      ],
    ],
    'applies a retried request again': [
      ['    if (n === r.n) return answer(r, value);\n', ''],
      ['    if (this.log.some(([, c]) => c?.client === r.client && c.n === r.n)) return;\n', ''],
      ['if ((this.done[client]?.[0] ?? 0) < n) {', '{'],
    ],
    'detects only a repeat of the latest request': [
      ['(this.done[client]?.[0] ?? 0) < n', 'this.done[client]?.[0] !== n'],
      ['    if (this.log.some(([, c]) => c?.client === r.client && c.n === r.n)) return;\n', ''],
    ],
    'looks for duplicates on arrival but not when it applies': [
      ['    if (this.log.some(([, c]) => c?.client === r.client && c.n === r.n)) return;\n', ''],
      ['if ((this.done[client]?.[0] ?? 0) < n) {', '{'],
    ],
    'serves reads before it has replayed its log': [
      [
        "    if (this.role !== 'leader') return refuse(r, this.leader);\n",
        "    if (r.op === 'get') return answer(r, this.store[r.key] ?? '');\n    if (this.role !== 'leader') return refuse(r, this.leader);\n",
      ],
    ],
  },
  3: {
    'persists neither currentTerm nor votedFor': [['    persist({ vote: [term, who] });\n', '']],
    "doesn't persist votedFor": [['    persist({ vote: [term, who] });\n', '    persist({ vote: [term, null] });\n']],
    "doesn't persist currentTerm": [['    persist({ vote: [term, who] });\n', '    persist({ vote: [0, who] });\n']],
    "doesn't persist its vote for itself": [
      ['    persist({ vote: [term, who] });\n', '    persist({ vote: [term, who === this.me ? null : who] });\n'],
    ],
    'sends its vote before persisting it': [
      [
        '    if (yes && this.voted === null) this.vote(this.term, from);\n',
        '    const isNew = yes && this.voted === null;\n',
      ],
      [
        "    send(from, { type: 'vote', term: this.term, yes });\n",
        "    send(from, { type: 'vote', term: this.term, yes });\n    if (isNew) this.vote(this.term, from);\n",
      ],
    ],
    'votes twice in a term': [['(this.voted === null || this.voted === from) && ', '']],
    "doesn't record its vote for itself": [['this.vote(this.term + 1, this.me);', 'this.vote(this.term + 1, null);']],
    'clears votedFor on every AppendEntries': [
      [
        'if (term > this.term) this.vote(term, null);',
        'if (term > this.term || this.voted !== null) this.vote(term, null);',
      ],
    ],
    'keeps votedFor in a new term': [
      ['if (term > this.term) this.vote(term, null);', 'if (term > this.term) this.vote(term, this.voted);'],
    ],
    "doesn't increment its term as a candidate": [
      ['this.vote(this.term + 1, this.me);', 'this.vote(Math.max(1, this.term), this.me);'],
    ],
    "doesn't adopt a higher term": [['    if (m.term > this.term) this.follow(m.term, null);\n', '']],
    'adopts the term of a stale vote request': [
      [
        '    if (m.term > this.term) this.follow(m.term, null);\n',
        "    if (m.type === 'ask' && m.term < this.term) this.vote(m.term, null);\n    if (m.term > this.term) this.follow(m.term, null);\n",
      ],
    ],
    'grants a vote request from an earlier term': [
      [
        'const yes = term === this.term && (this.voted === null || this.voted === from)',
        'const yes = (term < this.term || this.voted === null || this.voted === from)',
      ],
      ["send(from, { type: 'vote', term: this.term, yes });", "send(from, { type: 'vote', term, yes });"],
    ],
    'counts votes from an earlier term': [['if (!yes || term !== this.term || this.role', 'if (!yes || this.role']],
    'counts a duplicated vote twice': [
      ['    if (!this.votes.includes(from)) this.votes.push(from);', '    this.votes.push(from);'],
    ],
    'keeps its votes from the previous election': [
      ['      this.votes = [this.me];\n', '      if (this.votes.length === 0) this.votes = [this.me];\n'],
    ],
    'takes half of the servers for a majority': [
      ['count * 2 > this.others.length + 1', 'count * 2 >= this.others.length + 1'],
    ],
    "doesn't count its own vote": [
      ['      this.votes = [this.me];\n', '      this.votes = this.others.length === 0 ? [this.me] : [];\n'],
    ],
    "doesn't start another election after a split vote": [
      ["      this.votes = [this.me];\n      timer('election', 150, 300);\n", '      this.votes = [this.me];\n'],
    ],
    'never starts an election after it has had a leader': [
      [
        "if (this.role === 'leader' || leader !== null) timer('election', 150, 300);",
        "if (leader !== null) stopTimer('election');",
      ],
    ],
    'sends no periodic heartbeats': [["    timer('beat', 50);\n    this.add", '    this.add']],
    "doesn't reset its election timer on AppendEntries": [[' || leader !== null) timer', ') timer']],
  },
  4: {
    'truncates its log at every AppendEntries with entries': [
      [' || (i <= this.last && this.termAt(i) === entry[0])', ''],
    ],
    'truncates its log after the entries of a late AppendEntries': [
      [
        WRITTEN,
        `    const match = index + entries.length;
    for (let j = match + 1; j <= this.last; j++) changes[\`log/\${j}\`] = null;
    this.log = this.log.slice(0, Math.max(0, match - this.base));
    if (Object.keys(changes).length > 0) persist(changes);\n`,
      ],
    ],
    'truncates uncommitted entries after a late AppendEntries': [
      [
        WRITTEN,
        '    const match = index + entries.length;\n    if (entries.length > 0 && match >= this.commit) {\n      for (let j = match + 1; j <= this.last; j++) changes[`log/${j}`] = null;\n      this.log = this.log.slice(0, match - this.base);\n    }\n    if (Object.keys(changes).length > 0) persist(changes);\n',
      ],
    ],
    'truncates uncommitted entries after a late heartbeat': [
      [
        WRITTEN,
        '    const match = index + entries.length;\n    if (entries.length === 0 && match >= this.commit) {\n      for (let j = match + 1; j <= this.last; j++) changes[`log/${j}`] = null;\n      this.log = this.log.slice(0, match - this.base);\n    }\n    if (Object.keys(changes).length > 0) persist(changes);\n',
      ],
    ],
    'appends the entries of a duplicated message again': [
      [
        'const i = index + 1 + n;',
        'const i = index + 1 + n <= this.last && this.termAt(Math.max(this.base, index + 1 + n)) !== entry[0] ? index + 1 + n : this.last + 1;',
      ],
    ],
    'accepts entries after a gap': [
      [
        'if (index > this.last || (index >= this.base && this.termAt(index) !== before))',
        'if (index <= this.last && index >= this.base && this.termAt(index) !== before)',
      ],
      ['const i = index + 1 + n;', 'const i = Math.min(index + 1 + n, this.last + 1);'],
      ['const match = index + entries.length;', 'const match = Math.min(this.last, index + entries.length);'],
    ],
    'sets matchIndex to its own last index on an ack': [
      ['      this.match[from] = Math.max(this.match[from]!, at);\n', '      this.match[from] = this.last;\n'],
    ],
    'sets matchIndex from nextIndex, which it advances as it sends': [
      [
        'entries, commit: this.commit });\n',
        'entries, commit: this.commit });\n    this.next[other] = before + entries.length + 1;\n',
      ],
      [
        '      this.match[from] = Math.max(this.match[from]!, at);\n',
        '      this.match[from] = this.next[from]! - 1;\n',
      ],
    ],
    'adds the number of acked entries to matchIndex': [
      ['yes: true, at: match });', 'yes: true, at: match, count: entries.length });'],
      ['{ term, yes, at }: Extract', '{ term, yes, at, count = 0 }: Extract'],
      [
        '      this.match[from] = Math.max(this.match[from]!, at);\n',
        '      this.match[from] = Math.max(at, Math.min(this.last, this.match[from]! + count));\n',
      ],
    ],
    'counts a duplicated ack twice': [
      [
        'const have = this.others.filter((other) => this.match[other]! >= index).length;',
        'const have = this.waiting[index] ?? 0;',
      ],
      [
        '      this.match[from] = Math.max',
        '      this.waiting[at] = (this.waiting[at] ?? 0) + 1;\n      this.match[from] = Math.max',
      ],
    ],
    'commits without a majority': [[' || !this.isQuorum(1 + have)) continue', ') continue']],
    'commits only when every server has the entry': [['!this.isQuorum(1 + have)', 'have < this.others.length']],
    "applies entries before they're committed": [
      [
        '    if (Math.min(commit, match) > this.commit) {\n      this.commit = Math.min(commit, match);',
        '    if (match > this.commit) {\n      this.commit = match;',
      ],
    ],
    'ignores leaderCommit': [['if (Math.min(commit, match) > this.commit) {', 'if (false) {']],
    'applies only the newest committed entry': [['      this.applied += 1;\n', '      this.applied = this.commit;\n']],
    'applies entries again when a late message lowers commitIndex': [
      [
        'if (Math.min(commit, match) > this.commit) {\n',
        'if (Math.min(commit, match) >= this.base) {\n      this.applied = Math.min(this.applied, commit, match);\n',
      ],
    ],
    "doesn't decrement nextIndex after a rejection": [
      ['      this.next[from] = Math.max(this.match[from]!, at) + 1;\n      this.bring(from);\n', ''],
    ],
  },
  5: {
    'votes without comparing logs': [[' && isNewer;', ';']],
    'compares logs only by length': [[COMPARED, 'last >= this.last']],
    'compares logs only by last term': [[COMPARED, 'lastTerm >= mine']],
    'votes for a log that has a later term or is longer': [[COMPARED, 'lastTerm > mine || last >= this.last']],
    'accepts AppendEntries from an earlier term': [
      ["    if (term < this.term) return send(from, { type: 'got', term: this.term, yes: false, at: 0 });\n", ''],
    ],
    "doesn't check prevLogTerm": [[' || (index >= this.base && this.termAt(index) !== before)', '']],
    'overwrites a conflicting entry but keeps those after it': [
      ['      for (let j = i; j <= this.last; j++) changes[`log/${j}`] = null;\n', ''],
      ['this.log = [...this.log.slice(0, i - this.base - 1), entry];', 'this.log[i - this.base - 1] = entry;'],
    ],
    'acks its whole log instead of the entries that were compared': [
      BACKS_UP_FREELY,
      ...WITHOUT_NO_OP,
      ['yes: true, at: match }', 'yes: true, at: this.last }'],
      ['const before = this.next[other]! - 1;', 'const before = Math.min(this.last, this.next[other]! - 1);'],
    ],
    'keeps a conflicting entry': [['(i <= this.last && this.termAt(i) === entry[0])', 'i <= this.last']],
    'commits past the last new entry': [
      [COMMITTED, COMMITTED.replaceAll('match', 'this.last')],
      [
        '      for (const other of this.others) this.bring(other);\n',
        `      for (const other of this.others) {
        const at = this.next[other]! - 1;
        if (at < this.base) this.bring(other);
        else send(other, { type: 'append', term: this.term, before: [at, this.termAt(at)], entries: [], commit: this.commit });
      }\n`,
      ],
    ],
    'stays leader when it sees a higher term': [
      [
        "    if (this.role === 'leader') stopTimer('beat');\n",
        "    if (this.role === 'leader' && leader === null) return;\n    if (this.role === 'leader') stopTimer('beat');\n",
      ],
    ],
    'sets no election timer when it steps down': [
      ["this.role === 'leader' || leader !== null) timer", 'leader !== null) timer'],
    ],
    'serves reads without confirming its leadership': [
      [
        "    const [n, value] = this.done[r.client] ?? [0, ''];\n",
        "    if (r.op === 'get') return answer(r, this.store[r.key] ?? '');\n    const [n, value] = this.done[r.client] ?? [0, ''];\n",
      ],
    ],
    'serves reads before it has committed an entry of its term': readIndex('false'),
    'replies to the client that was waiting for the index': [
      [REPEATED, `${REPEATED}    (this.asked ??= {})[this.last + 1] = r;\n`],
      [
        '      if (command !== null) this.do(command);\n',
        `      if (command !== null) this.do(command);
      const r = this.asked?.[this.applied];
      if (r !== undefined) answer(r, command === null ? '' : this.done[command.client][1]);
      delete this.asked?.[this.applied];\n`,
      ],
      ["    if (r?.n !== n || this.role !== 'leader') return;\n    answer(r, this.done[client]![1]);\n", ''],
    ],
  },
  6: {
    "commits an earlier term's entry by counting replicas, without a no-op": [
      ...WITHOUT_NO_OP,
      ['this.termAt(index) !== this.term || ', ''],
    ],
    "commits an earlier term's entry by counting replicas, one entry at a time": [
      ...ENTRY_BY_ENTRY,
      ['this.termAt(index) !== this.term || ', ''],
    ],
    'counts acks from an earlier term': [
      [
        "if (this.role !== 'leader' || term !== this.term) return;\n    if (yes)",
        "if (this.role !== 'leader') return;\n    if (yes)",
      ],
    ],
    "keeps matchIndex when it's reelected, without a no-op": [
      ...WITHOUT_NO_OP,
      ['this.match[other]] = [this.last + 1, 0];', 'this.match[other]] = [this.last + 1, this.match[other] ?? 0];'],
    ],
    "keeps matchIndex when it's reelected": [
      ['this.match[other]] = [this.last + 1, 0];', 'this.match[other]] = [this.last + 1, this.match[other] ?? 0];'],
    ],
    'starts matchIndex at its own last index': [
      BACKS_UP_FREELY,
      [
        "[this.last + 1, 0];\n    timer('beat', 50);\n    this.add(null);",
        "[this.last + 1, this.last + 1];\n    timer('beat', 50);\n    this.add(null);",
      ],
    ],
    'acks entries before persisting them': [
      ["    }\n    send(from, { type: 'got', term: this.term, yes: true, at: match });\n", '    }\n'],
      [
        WRITTEN,
        `    const match = index + entries.length;
    send(from, { type: 'got', term: this.term, yes: true, at: match });
    if (Object.keys(changes).length > 0) persist(changes);\n`,
      ],
    ],
    "doesn't persist entries as a follower": [['    if (Object.keys(changes).length > 0) persist(changes);\n', '']],
    "doesn't persist a term that it learns from AppendEntries": [
      ['if (term > this.term) this.vote(term, null);', 'if (term > this.term) [this.term, this.voted] = [term, null];'],
    ],
    'commits past the last entry of a partial batch': [
      ['before - this.base + 20)', 'before - this.base + 3)'],
      ['at: Math.min(index - 1, this.last) }', 'at: this.commit }'],
      [COMMITTED, COMMITTED.replaceAll('match', 'this.last')],
    ],
    "doesn't persist a truncation": [['      for (let j = i; j <= this.last; j++) changes[`log/${j}`] = null;\n', '']],
  },
  7: {
    'never takes a snapshot': [['    if (this.applied - this.base > 25) this.compact();\n', '']],
    'never sends a snapshot': [
      ["return send(other, { type: 'snap', term: this.term, snap: this.snapshot });", 'return;'],
    ],
    'leaves the duplicate table out of its snapshots': [
      ['this.done] = [index, term, { ...store }, { ...done }]', 'this.done] = [index, term, { ...store }, {}]'],
    ],
    'leaves the duplicate table out of the snapshots on its disk': [
      ['persist({ snap: this.snapshot, ...old });', 'persist({ snap: { ...this.snapshot, done: {} }, ...old });'],
    ],
    'leaves the duplicate table out of the snapshots that it sends': [
      ['term: this.term, snap: this.snapshot }', 'term: this.term, snap: { ...this.snapshot, done: {} } }'],
    ],
    'sends its current store with an older snapshot': [
      [
        'persist({ snap: this.snapshot, ...old });',
        'this.saved = { ...this.done };\n    persist({ snap: this.snapshot, ...old });',
      ],
      [
        'term: this.term, snap: this.snapshot }',
        'term: this.term, snap: { ...this.snapshot, done: this.saved ?? this.done } }',
      ],
    ],
    'installs a stale snapshot': [['if (snap.index > this.commit) {', '{']],
    'discards its log when a snapshot arrives twice': [
      [
        '    if (snap.index > this.commit) {\n',
        '    if (snap.index === this.base) {\n      persist(this.logKeys(this.last));\n      this.log = [];\n      this.commit = this.base;\n    } else if (snap.index > this.commit) {\n',
      ],
    ],
    "doesn't persist a snapshot that it installs": [['persist({ snap, ...old });', 'persist(old);']],
    'deletes log entries before it persists the snapshot': [
      ['persist({ snap: this.snapshot, ...old });', 'persist(old);\n    persist({ snap: this.snapshot });'],
    ],
    "doesn't persist the snapshot's last term": [
      ['persist({ snap: this.snapshot, ...old });', 'persist({ snap: { ...this.snapshot, term: 0 }, ...old });'],
    ],
    'ignores the snapshot when it compares logs': [
      ['const mine = this.termAt(this.last);', 'const mine = this.log.at(-1)?.[0] ?? 0;'],
    ],
    "doesn't load an installed snapshot into its store": [
      ['      this.take(snap);\n', '      this.take({ ...snap, store: this.store });\n'],
    ],
  },
};

const ZAB_MISTAKES: ByStep = {
  3: {
    "doesn't persist acceptedEpoch": [['    persist({ accepted: epoch });\n', '']],
  },
  5: {
    'leads without the newest history': [
      ['if (current > this.current || (current === this.current && last > this.last)) {', 'if (false) {'],
    ],
    "keeps its own history instead of the new leader's": [
      [
        '    } else if (this.current !== epoch) {\n',
        '    } else if (this.current !== epoch && log.length > this.log.length) {\n',
      ],
    ],
  },
  6: {
    'counts acks from an earlier epoch': [
      ['if (m.epoch < this.accepted) {\n', "if (m.epoch < this.accepted && m.type !== 'ack') {\n"],
      ["if (epoch !== this.current || this.role !== 'leader') return;", "if (this.role !== 'leader') return;"],
    ],
  },
};

const PAXOS_MISTAKES: ByStep = {
  4: {
    'ignores the values that promises report': [['this.command = this.newest?.[1] ?? {', 'this.command = {']],
  },
  5: {
    'takes half of the servers for a majority': [
      ['this.yes.length * 2 <= this.servers.length', 'this.yes.length * 2 < this.servers.length'],
    ],
  },
  6: {
    "doesn't persist its promises": [
      ['persist({ promised: this.promised, accepted: this.accepted })', 'persist({ accepted: this.accepted })'],
    ],
  },
};

function variantsOf(protocol: string, source: string, mistakes: ByStep) {
  return Object.entries(mistakes).flatMap(([step, named]) =>
    Object.entries(named).map(([name, edits]) => ({
      name: `${protocol} ${name}`,
      step: Number(step),
      source: edited(source, edits),
    })),
  );
}

export const MISTAKES = [
  ...variantsOf('Raft', RAFT, RAFT_MISTAKES),
  ...variantsOf('Zab', ZAB, ZAB_MISTAKES),
  ...variantsOf('Paxos', PAXOS, PAXOS_MISTAKES),
];

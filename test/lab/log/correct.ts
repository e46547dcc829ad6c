// Correct solutions of lab 7, which must never lose points.

import { edited, ENTRY_BY_ENTRY, PAXOS, RAFT, readIndex, WITHOUT_NO_OP, ZAB, ZAB_PHASES, type Edits } from './edits.ts';

const VARIANTS: Readonly<Record<string, Edits>> = {
  'without a no-op entry, as in figure 2': WITHOUT_NO_OP,
  'with slow timers': [
    ["timer('beat', 50);\n    this.add", "timer('beat', 150);\n    this.add"],
    ["timer('beat', 50);", "timer('beat', 150);"],
    ["timer('election', 150, 300)", "timer('election', 400, 800)"],
    ["timer('election', 150, 300)", "timer('election', 400, 800)"],
    ["timer('election', 150, 300)", "timer('election', 400, 800)"],
    ["timer('election', 150, 300)", "timer('election', 400, 800)"],
  ],
  'with frequent snapshots': [['this.applied - this.base > 25', 'this.applied - this.base > 10']],
  'with rare snapshots': [['this.applied - this.base > 25', 'this.applied - this.base > 100']],
  'with one entry per message': ENTRY_BY_ENTRY,
  'with reads that a majority confirms': readIndex('this.termAt(this.commit) !== this.term'),
  'that counts old entries but always sends them with its no-op': [['this.termAt(index) !== this.term || ', '']],
  'that sends entries before it persists them': [
    [
      '    persist({ [`log/${this.last}`]: this.log.at(-1) });\n    for (const other of this.others) this.bring(other);\n',
      '    for (const other of this.others) this.bring(other);\n    persist({ [`log/${this.last}`]: this.log.at(-1) });\n',
    ],
  ],
  'with terms that belong to one server each': [
    [
      'this.vote(this.term + 1, this.me);',
      'this.vote((Math.floor(this.term / 10) + 1) * 10 + Number(this.me.slice(1)), this.me);',
    ],
  ],
  'with batched writes': [
    [
      '    persist({ [`log/${this.last}`]: this.log.at(-1) });\n    for (const other of this.others) this.bring(other);\n    this.count();\n  }\n',
      `    if (command === null) this.flush();
    else timer('batch', 10);
  }

  written = 0;
  flush() {
    persist(Object.fromEntries(this.log.map((entry, i) => [\`log/\${this.base + 1 + i}\`, entry])));
    this.written = this.last;
    for (const other of this.others) this.bring(other);
    this.count();
  }\n`,
    ],
    [
      "    if (name === 'beat'",
      "    if (name === 'batch' && this.role === 'leader') this.flush();\n    if (name === 'beat'",
    ],
    ['    lead(this.term);\n', '    lead(this.term);\n    this.written = 0;\n'],
    ['for (let index = this.last; index > this.commit', 'for (let index = this.written; index > this.commit'],
    [
      '    const changes: Record<string, Entry | null> = {};\n',
      '    const changes = Object.fromEntries(this.log.map((entry, i) => [`log/${this.base + 1 + i}`, entry]));\n',
    ],
  ],
  // Half of an even ensemble still overlaps every election's majority.
  'that commits with half of the servers': [['!this.isQuorum(1 + have)', '(1 + have) * 2 < this.others.length + 1']],
  'with PreVote': [
    [
      "      [this.role, this.leader] = ['candidate', null];\n",
      `      [this.leader, this.early] = [null, [this.me]];
      timer('election', 150, 300);
      for (const other of this.others) send(other, { type: 'may', term: this.term, last: [this.termAt(this.last), this.last] });
      if (this.others.length === 0) this.stand();
    }
  }

  early = [];
  stand() {
    {
      [this.role, this.leader] = ['candidate', null];\n`,
    ],
    [
      "    if (m.type === 'ask')",
      `    if (m.type === 'may') {
      const [mine, [term, last]] = [this.termAt(this.last), m.last];
      const yes = m.term >= this.term && this.role !== 'leader' && this.leader === null && (term > mine || (term === mine && last >= this.last));
      return send(from, { type: 'early', term: this.term, yes });
    }
    if (m.type === 'early') {
      if (!m.yes || m.term !== this.term || this.role === 'leader' || this.early.length === 0) return;
      if (!this.early.includes(from)) this.early.push(from);
      if (!this.isQuorum(this.early.length)) return;
      this.early = [];
      return this.stand();
    }
    if (m.type === 'ask')`,
    ],
  ],
  'that never redirects clients': [['refuse(r, this.leader)', 'refuse(r)']],
};

export const CORRECT = [
  { name: 'Raft', source: RAFT },
  { name: 'Zab', source: ZAB },
  { name: 'Zab in phases', source: ZAB_PHASES },
  { name: 'Paxos', source: PAXOS },
  ...Object.entries(VARIANTS).map(([name, edits]) => ({ name: `Raft ${name}`, source: edited(RAFT, edits) })),
];

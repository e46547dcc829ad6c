// Wrong solutions that were written after the search was tuned. Don't tune it on these, or they no longer measure how
// well it generalizes.

import { edited, PAXOS, RAFT, ZAB, ZAB_PHASES, type Edits } from './edits.ts';

const VARIANTS: readonly (readonly [name: string, source: string, edits: Edits])[] = [
  [
    'Zab recovers acceptedEpoch from currentEpoch',
    ZAB_PHASES,
    [['this.accepted = disk.accepted ?? 0;', 'this.accepted = disk.current ?? 0;']],
  ],
  [
    'Zab drops its unapplied transactions when it promises',
    ZAB_PHASES,
    [
      [
        '      persist({ accepted: epoch });\n',
        '      this.log = this.log.slice(0, this.applied - this.snap.index);\n      persist({ accepted: epoch, log: this.log });\n',
      ],
    ],
  ],
  [
    'Zab clears its log in one write, and stores the new history in the next',
    ZAB_PHASES,
    [['      this.install(snap, log);', '      persist({ log: [] });\n      this.install(snap, log);']],
  ],
  [
    'Zab counts a follower as synchronized once it has promised',
    ZAB_PHASES,
    [["'synchronization' && this.isQuorum(ends.length)", "'synchronization' && this.isQuorum(1 + this.joined.length)"]],
  ],
  ["Zab keeps the acks of its earlier epoch when it's reelected", ZAB_PHASES, [['    this.acked = {};\n', '']]],
  [
    'Zab without a separate election persists currentEpoch before the history',
    ZAB,
    [
      [
        'persist({ current: epoch, snap: this.snap, log: this.log });',
        'persist({ current: epoch });\n    persist({ snap: this.snap, log: this.log });',
      ],
    ],
  ],
  [
    'Zab without a separate election compares histories by length alone',
    ZAB,
    [['current > this.current || (current === this.current && last > this.last)', 'last > this.last']],
  ],
  [
    'Raft rewrites its log by deleting it first',
    RAFT,
    [
      [
        'if (Object.keys(changes).length > 0) persist(changes);',
        'if (Object.keys(changes).length > 0) {\n persist({ ...changes, ...this.logKeys(this.last) });\n persist(Object.fromEntries(this.log.map((entry, i) => [`log/${this.base + 1 + i}`, entry])));\n}',
      ],
    ],
  ],
  [
    'Paxos confirms a value before it persists it',
    PAXOS,
    [
      [
        '      persist({ promised: this.promised, accepted: this.accepted });\n',
        "      if (m.type === 'accept' && from !== this.me) send(from, { type: 'accepted', index: m.index, ballot: m.ballot });\n      persist({ promised: this.promised, accepted: this.accepted });\n",
      ],
    ],
  ],
  [
    'Paxos adopts the first reported value instead of the latest',
    PAXOS,
    [['m.accepted[0] > (this.newest?.[0] ?? 0)', 'this.newest === null']],
  ],
];

export const HELD_OUT_MISTAKES = VARIANTS.map(([name, source, edits]) => ({ name, source: edited(source, edits) }));

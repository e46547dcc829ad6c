// Wrong solutions of lab 7 that save a change only in some cases. Each needs a restart right after such a change.

import { edited, PAXOS, RAFT, WITHOUT_NO_OP, ZAB, ZAB_PHASES, type Edits } from './edits.ts';
import { MULTI_PAXOS, studentRaft } from './student-programs.ts';

/** It has no no-op entry, and every write repairs the whole disk. */
const ONE_LIST = studentRaft('one list');
const WITH_NO_OP = edited(ONE_LIST, [
  [
    '    lead(this.term);\n',
    '    lead(this.term);\n    this.items.push({ term: this.term, r: null });\n    this.save();\n',
  ],
  ['e.r.client + e.r.n, e.r.now', 'e.r'],
]);

const REPLACES = '      this.items = this.items.slice(0, m.prev - this.cp.at).concat(m.entries);\n';
const savesIf = (condition: string): Edits => [
  [`${REPLACES}      this.save();`, `const before = this.last;\n${REPLACES}if (${condition}) this.save();`],
];

const VOTE = '    persist({ vote: [term, who] });\n';
const savesVoteIf = (condition: string): Edits => [
  [
    '    [this.term, this.voted] = [term, who];\n',
    `const isSaved = ${condition};\n[this.term, this.voted] = [term, who];\n`,
  ],
  [VOTE, `if (isSaved) ${VOTE}`],
];

const emptiesLogAs = (role: string): Edits => [
  [
    'cp });\n    this.save();',
    `cp });\nif (this.role == '${role}') persist({ snap: cp, log: [] });\nelse this.save();`,
  ],
];

/** `position` is that of a run around a restart that catches it. */
const VARIANTS: readonly (readonly [step: number, position: number, name: string, source: string, edits: Edits])[] = [
  [
    3,
    3,
    'Raft saves a vote only along with a new term',
    ONE_LIST,
    [
      ['    if (m.term > this.term) {', '    const isNew = m.term > this.term;\n    if (isNew) {'],
      ['this.voted = from; this.save();', 'this.voted = from; if (isNew) this.save();'],
    ],
  ],
  [
    3,
    6,
    'Raft saves a vote only if its last one went to another server',
    ONE_LIST,
    [
      [
        'this.voted = from; this.save();',
        'this.voted = from; if (this.backed != from) this.save(); this.backed = from;',
      ],
    ],
  ],
  [3, 9, 'Raft saves only its first candidacy', RAFT, savesVoteIf('who !== this.me || this.voted !== this.me')],
  [
    3,
    1,
    'Raft erases its saved vote when it starts',
    RAFT,
    [['    this.take(disk[', '    persist({ vote: [this.term, null] });\n    this.take(disk[']],
  ],
  [
    3,
    2,
    'Raft erases its saved vote when it hears from the leader',
    RAFT,
    [
      [
        '    this.leader = leader;\n',
        '    this.leader = leader;\n    if (leader !== null) persist({ vote: [this.term, null] });\n',
      ],
    ],
  ],
  [6, 6, 'Raft saves its log only if it grew', ONE_LIST, savesIf('this.last > before')],
  [6, 1, 'Raft with a no-op saves its log only if it grew', WITH_NO_OP, savesIf('this.last > before')],
  [6, 6, 'Raft saves its log only if its length changed', ONE_LIST, savesIf('this.last != before')],
  [6, 1, 'Raft with a no-op saves its log only if its length changed', WITH_NO_OP, savesIf('this.last != before')],
  [6, 7, "Raft doesn't save a log that got shorter", ONE_LIST, savesIf('this.last >= before')],
  [6, 2, "Raft with a no-op doesn't save a log that got shorter", WITH_NO_OP, savesIf('this.last >= before')],
  [
    6,
    11,
    "Raft doesn't save a log that replaced entries and grew",
    ONE_LIST,
    savesIf('this.last <= before || m.prev >= before'),
  ],
  [6, 4, "Raft doesn't save its own no-op", WITH_NO_OP, [['r: null });\n    this.save();', 'r: null });']]],
  [
    6,
    1,
    'Raft writes only the entries after its old last one',
    RAFT,
    [
      ['    entries.forEach((entry, n)', '    const saved = this.last;\n    entries.forEach((entry, n)'],
      ['for (let j = i; j <= this.last; j++) changes', 'for (let j = i + 1; j <= this.last; j++) changes'],
      ['      changes[`log/${i}`] = entry;', '      if (i > saved) changes[`log/${i}`] = entry;'],
    ],
  ],
  [
    6,
    48,
    "Raft doesn't know after a restart which keys to delete",
    edited(RAFT, WITHOUT_NO_OP),
    [
      [
        '    if (this.base > 0) appliedSnapshot',
        '    this.loaded = [...this.log];\n    if (this.base > 0) appliedSnapshot',
      ],
      ['j++) changes[', 'j++) if (!this.loaded.includes(this.log[j - this.base - 1])) changes['],
    ],
  ],
  [
    6,
    51,
    "Raft doesn't save the term of a candidate that it rejects",
    RAFT,
    [
      [
        '    if (m.term > this.term) this.follow(m.term, null);\n',
        "    this.isAsked = m.type === 'ask';\n    if (m.term > this.term) this.follow(m.term, null);\n",
      ],
      ...savesVoteIf('who !== null || !this.isAsked'),
    ],
  ],
  [
    6,
    6,
    "Zab saves the new leader's history only if its length differs",
    ZAB,
    [
      [
        '    } else if (this.current !== epoch) {\n',
        '    } else if (this.current !== epoch) {\n      this.before = this.last;\n',
      ],
      [
        'persist({ current: epoch, snap: this.snap, log: this.log });',
        'persist(this.last === this.before ? { current: epoch } : { current: epoch, snap: this.snap, log: this.log });\nthis.before = -1;',
      ],
    ],
  ],
  [
    6,
    7,
    "Zab in phases doesn't save a history that's shorter than its own",
    ZAB_PHASES,
    [
      ['      this.install(snap, log);', '      const before = this.last;\n      this.install(snap, log);'],
      [
        '      persist({ snap: this.snap, log: this.log });\n      persist({ c',
        'if (this.last >= before) persist({ snap: this.snap, log: this.log });\n      persist({ c',
      ],
    ],
  ],
  [
    6,
    6,
    'Paxos saves only the first value that it accepts for a slot',
    MULTI_PAXOS,
    [
      [
        "      persist({ ['acc:'",
        "      if (m.slot in this.slots) this.slots[m.slot] = { b: m.b, v: m.v };\n      else persist({ ['acc:'",
      ],
    ],
  ],
  [
    6,
    52,
    'Paxos without leaders saves only the first value that it accepts',
    PAXOS,
    [
      [
        "      if (m.type === 'accept') this.a",
        "const isFirst = this.accepted === null;\nif (m.type === 'accept') this.a",
      ],
      [
        'persist({ promised: this.promised, accepted: this.accepted })',
        "if (isFirst || m.type === 'prepare') persist({ promised: this.promised, accepted: this.accepted })",
      ],
    ],
  ],
  [7, 2, "a Raft follower's compaction empties the log on its disk", ONE_LIST, emptiesLogAs('follower')],
  [7, 1, "a Raft leader's compaction empties the log on its disk", ONE_LIST, emptiesLogAs('leader')],
  [
    7,
    4,
    "a Raft follower's snapshot lacks the duplicate table",
    ONE_LIST,
    [['seen: { ...this.seen } };', "seen: this.role == 'leader' ? { ...this.seen } : {} };"]],
  ],
  [
    7,
    5,
    "Raft saves a leader's snapshot, but keeps its old log on the disk",
    ONE_LIST,
    [['cp: m.cp });\n      this.save();', 'cp: m.cp });\n      persist({ snap: m.cp });']],
  ],
  [
    7,
    6,
    "Raft saves a snapshot with its sender's term",
    ONE_LIST,
    [
      ['cp: m.cp });', 'cp: { ...m.cp, term: m.term } });'],
      ['|| this.termAt(m.prev) != m.prevTerm', '|| (m.prev > this.cp.at && this.termAt(m.prev) != m.prevTerm)'],
    ],
  ],
  [7, 8, 'a snapshot replaces the entries after it, too', ONE_LIST, [['items: agrees ?', 'items: false ?']]],
  [
    7,
    9,
    'Raft acks its whole log for a snapshot',
    WITH_NO_OP,
    [['restore();\n      return ack(true, m.cp.at);', 'restore();\n      return ack(true, this.last);']],
  ],
];

export const UNSAVED_CHANGES = VARIANTS.map(([step, position, name, source, edits]) => ({
  step,
  position,
  name,
  source: edited(source, edits),
}));

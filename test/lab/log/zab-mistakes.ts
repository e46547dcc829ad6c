// Wrong versions of zab-phases.ts: one or more for each rule of the Zab paper's discovery and synchronization phases.

import { edited, ZAB_PHASES, type Edits } from './edits.ts';

const HISTORY = '      persist({ snap: this.snap, log: this.log });\n';
const EPOCH = '      persist({ current: epoch });\n';
const ACK = "      send(from, { type: 'ackleader', epoch, last: this.last });\n";
const PROMISE = '      persist({ accepted: epoch });\n';
const COMPARE = 'a.current - b.current || a.zxid - b.zxid';
const ABDICATES = '    if (this.epoch > 0 && accepted > this.epoch) return this.look(this.round + 1);\n';
const REFUSES_NEWER = '    if (compare(m, this.recency) > 0) return this.look(this.round + 1);\n';
const ANY_SENDER = [
  '} else if (from === this.leader) {',
  "} else if (from === this.leader || m.type !== 'newepoch') {",
] as const;

const BY_RULE: Readonly<Record<string, Edits>> = {
  'f.1.1: reports currentEpoch instead of acceptedEpoch': [
    [
      "send(this.leader!, { type: 'cepoch', accepted: this.accepted })",
      "send(this.leader!, { type: 'cepoch', accepted: this.current })",
    ],
    [
      "send(leader, { type: 'cepoch', accepted: this.accepted })",
      "send(leader, { type: 'cepoch', accepted: this.current })",
    ],
  ],
  'l.1.1: derives the epoch from its own currentEpoch': [
    ['Math.max(...Object.values(this.reported)) + 1', 'this.current + 1'],
  ],
  'l.1.1: reuses the highest epoch': [
    ['Math.max(...Object.values(this.reported)) + 1', 'Math.max(...Object.values(this.reported), this.current + 1)'],
  ],
  'l.1.1: keeps leading although a follower has accepted a later epoch': [[ABDICATES, '']],
  "l.1.1: doesn't persist the epoch that it proposes": [['    persist({ accepted: this.epoch });\n', '']],
  "f.1.2: doesn't persist acceptedEpoch": [[PROMISE, '']],
  'f.1.2: promises before it persists acceptedEpoch': [
    [PROMISE, `      send(from, { type: 'ackepoch', epoch, isPromise: true, ...this.recency });\n${PROMISE}`],
  ],
  'f.1.2: accepts a lower epoch': [
    ['    if (epoch < this.accepted) return;\n    if (epoch > this.accepted) {', '    if (epoch !== this.accepted) {'],
  ],
  'f.1.2: promises an epoch twice': [['isPromise: this.hasPromised', 'isPromise: true']],
  'f.1.2: takes the new epoch as its currentEpoch': [
    [PROMISE, '      persist({ accepted: epoch, current: epoch });\n'],
  ],
  'l.1.2: compares histories by zxid alone': [[COMPARE, 'a.zxid - b.zxid']],
  'l.1.2: compares histories by currentEpoch alone': [[COMPARE, 'a.current - b.current']],
  'l.1.2: compares histories by acceptedEpoch': [
    ['return { current: this.current, zxid', 'return { current: this.accepted, zxid'],
  ],
  'l.1.2: keeps its history although a follower has a later one': [[REFUSES_NEWER, '']],
  "l.1.2: doesn't wait for a quorum of promises": [['    if (!this.isQuorum(this.promised.length)) return;\n', '']],
  'l.1.2: counts a duplicated promise twice': [['m.isPromise && !this.promised.includes(from)', 'm.isPromise']],
  "l.2.1: doesn't persist its own currentEpoch": [['    persist({ current: this.epoch });\n', '']],
  'f.2.1: persists currentEpoch before the history': [[HISTORY + EPOCH, EPOCH + HISTORY]],
  'f.2.1: acks NEWLEADER before it persists the history': [[HISTORY + EPOCH, ACK + HISTORY + EPOCH]],
  'f.2.1: acks NEWLEADER before it persists currentEpoch': [[EPOCH, ACK + EPOCH]],
  "f.2.1: doesn't persist currentEpoch": [[EPOCH, '']],
  "f.2.1: doesn't persist the history": [[HISTORY + EPOCH, EPOCH]],
  'f.2.1: keeps its own history if that is longer': [
    ['      this.install(snap, log);', '      if (snap.index + log.length >= this.last) this.install(snap, log);'],
  ],
  'f.2.1: accepts NEWLEADER from an earlier epoch': [
    ANY_SENDER,
    ['    if (epoch !== this.accepted) return;\n', '    if (epoch > this.accepted || epoch < this.current) return;\n'],
  ],
  'f.2.1: shortens its log after a late duplicate of NEWLEADER': [
    ['this.current !== epoch || snap.index + log.length > this.last', 'snap.index + log.length >= this.applied'],
  ],
  'l.2.2: commits its history without any ack': [
    ["'synchronization' && this.isQuorum(ends.length)", "'synchronization'"],
  ],
  'l.2.2: commits its history after the first ack': [
    [
      "'synchronization' && this.isQuorum(ends.length)",
      "'synchronization' && ends.length > Math.min(1, this.others.length)",
    ],
  ],
  'f.2.2: applies the history before it commits': [[EPOCH, `${EPOCH}      this.applyUpTo(this.last);\n`]],
  'f.3.2: accepts proposals after it has promised a later epoch': [
    ANY_SENDER,
    ['epoch !== this.accepted || epoch !== this.current', 'epoch !== this.current'],
  ],
  'f.3.2: appends proposals in the order of arrival': [
    [
      'after <= this.last && after + log.length > this.last',
      'log.length > 0 && !this.log.some(({ zxid }) => zxid === log.at(-1)!.zxid) && after + log.length > this.applied',
    ],
    ['...log.slice(this.last - after)]', 'log.at(-1)!]'],
  ],
  'f.3.2: ignores its leader after a restart': [
    ['    this.look(1);\n', '    this.isRestarted = this.current > 0;\n    this.look(1);\n'],
    [
      '    if (epoch !== this.accepted || epoch !== this.current) return;\n',
      "    if (this.isRestarted) return this.enter('broadcast');\n    if (epoch !== this.accepted || epoch !== this.current) return;\n",
    ],
    ['      this.install(snap, log);', '      this.isRestarted = false;\n      this.install(snap, log);'],
  ],
};

export const ZAB_RULE_MISTAKES = Object.entries(BY_RULE).map(([name, edits]) => ({
  name,
  source: edited(ZAB_PHASES, edits),
}));

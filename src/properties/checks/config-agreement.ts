/**
 * I-CFG: servers agree on the configuration of each version. One configuration follows another only with quorums of
 * both. A server that applies a reconfiguration uses it, and none uses it before it is committed. Two versions need no
 * committed transaction: the zxid of a NEWLEADER, which names the initial configuration, and a proposal of an earlier
 * epoch that a new leader has seen and completes (RCFG-25). Checked at each commit of a reconfiguration, each time a
 * configuration comes into force at a server, and when a server applies one. Exercised by a configuration that comes
 * into force.
 */

import type { EventNote } from '../../actions/note.ts';
import { unreachable } from '../../base/assert.ts';
import { counterOf, epochOf, makeZxid, type Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { formsQuorum } from '../../spec/quorum.ts';
import { configIn } from '../../zookeeper/zab/quorum-config.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOf, NoteOrigin } from '../fact.ts';
import { countCommittedUpTo } from '../ghost/applied-history.ts';
import { firstBroadcastAt } from '../ghost/broadcast-index.ts';
import { itemAt } from '../ghost/chunked-list.ts';
import type { GhostState, ServerGhost } from '../ghost/ghost.ts';
import { defineInvariant } from '../property.ts';

type Finding =
  /** The acks `acks` committed the reconfiguration `zxid` without a quorum of the old or of the new membership. */
  | {
      readonly property: 'I-CFG';
      readonly kind: 'without-quorum';
      readonly operands: { readonly sid: number; readonly zxid: Zxid; readonly acks: readonly number[] };
    }
  | {
      readonly property: 'I-CFG';
      readonly kind: 'two-configurations';
      readonly operands: { readonly sid: number; readonly version: Zxid };
    }
  /** The server uses the configuration `version`, which is not committed. */
  | {
      readonly property: 'I-CFG';
      readonly kind: 'uncommitted';
      readonly operands: { readonly sid: number; readonly version: Zxid };
    }
  /** The server applied the reconfiguration `zxid` but uses the older `version`. */
  | {
      readonly property: 'I-CFG';
      readonly kind: 'not-in-force';
      readonly operands: { readonly sid: number; readonly zxid: Zxid; readonly version: Zxid };
    };

/** The first configuration that was activated for each version. */
type Configs = Map<Zxid, string>;

export const configAgreementInvariant = defineInvariant({
  id: 'I-CFG',
  statement:
    'servers agree on each configuration version, and a reconfiguration needs a quorum of both the old and the new voters',
  exercisedBy: 'a configuration takes effect',
  memory: {
    make: (): Configs => new Map(),
    copy: (configs) => new Map(configs),
    key: (configs) => [...configs].sort(([a], [b]) => a - b),
  },
  types: ['reconfig-committed', 'config-activated', 'reconfig-applied'],
  onNote: checkNote,
  sentence,
});

function checkNote(check: CheckState, note: EventNote, where: NoteOrigin, configs: Configs): Finding | null {
  const server = check.ghost.servers[where.node];
  if (server === undefined) return null;
  switch (note.type) {
    case 'reconfig-committed':
      return checkCommit(check.ghost, server, note);
    case 'config-activated':
      return checkActivation(check, server, note, configs);
    case 'reconfig-applied':
      return checkUse(server, note);
    default:
      return null;
  }
}

function checkCommit(
  { config }: GhostState,
  { sid }: ServerGhost,
  { zxid, acks, verifier }: NoteOf<'reconfig-committed'>,
): Finding | null {
  if (formsQuorum(config.verifier, acks) && formsQuorum(verifier, acks)) return null;
  return { property: 'I-CFG', kind: 'without-quorum', operands: { sid, zxid, acks } };
}

function checkActivation(
  { ghost, counts }: CheckState,
  server: ServerGhost,
  note: NoteOf<'config-activated'>,
  configs: Configs,
): Finding | null {
  counts['I-CFG'] += 1;
  const { version, members, verifier } = note;
  const operands = { sid: server.sid, version };
  const name = JSON.stringify([members, verifier]);
  const known = configs.get(version);
  if (known !== undefined) return known === name ? null : { property: 'I-CFG', kind: 'two-configurations', operands };

  configs.set(version, name);
  // The leader that numbered the initial configuration of imported data isn't part of this run.
  const isImported = ghost.hasOutside && counterOf(version) === 0 && !ghost.epochs.has(epochOf(version));
  const isJustified =
    isImported || lastCommittedUpTo(ghost, version) === version || isCompletedByNewLeader(ghost, server, note);
  return isJustified ? null : { property: 'I-CFG', kind: 'uncommitted', operands };
}

/** Whether the acks of NEWLEADER take the place of the configuration's commit (RCFG-25). */
function isCompletedByNewLeader(
  ghost: GhostState,
  server: ServerGhost,
  { version, verifier }: NoteOf<'config-activated'>,
): boolean {
  const { node, state, zabState, currentEpoch } = server;
  if (state !== 'LEADING' || zabState === 'BROADCAST') return false;

  const acks = ghost.reader?.newLeaderAcks(node);
  if (acks !== undefined && !formsQuorum(verifier, acks)) return false;
  if (counterOf(version) === 0) return epochOf(version) <= currentEpoch;

  const proposal = firstBroadcastAt(ghost.book, version)?.txn;
  const proposed = proposal === undefined ? null : configIn(proposal);
  if (epochOf(version) >= currentEpoch || JSON.stringify(proposed?.verifier) !== JSON.stringify(verifier)) return false;

  // A leader in between has served without the proposal, and so discarded it.
  if (epochOf(lastCommittedUpTo(ghost, makeZxid(currentEpoch, 0))) > epochOf(version)) return false;
  // A leader that was held up may finish after its successor has replaced the old configuration.
  return acks === undefined || epochOf(ghost.config.version) > currentEpoch || formsQuorum(ghost.config.verifier, acks);
}

function lastCommittedUpTo({ committed }: GhostState, zxid: Zxid): Zxid {
  return itemAt(committed, countCommittedUpTo(committed, zxid) - 1)?.zxid ?? 0;
}

function checkUse({ sid }: ServerGhost, { zxid, version }: NoteOf<'reconfig-applied'>): Finding | null {
  return version >= zxid ? null : { property: 'I-CFG', kind: 'not-in-force', operands: { sid, zxid, version } };
}

function sentence(f: Finding, w: NameLookup): string {
  const server = w.server(f.operands.sid);
  switch (f.kind) {
    case 'without-quorum':
      return `${server} committed reconfiguration ${w.zxid(f.operands.zxid)} without a quorum of both the old and the new voters (acked by ${w.servers(f.operands.acks)})`;
    case 'two-configurations':
      return `${server} disagrees with other servers about configuration ${w.zxid(f.operands.version)}`;
    case 'uncommitted':
      return `${server} is using configuration ${w.zxid(f.operands.version)}, which hasn't been committed`;
    case 'not-in-force':
      return `${server} applied reconfiguration ${w.zxid(f.operands.zxid)} but is still using configuration ${w.zxid(f.operands.version)}`;
    default:
      return unreachable(f);
  }
}

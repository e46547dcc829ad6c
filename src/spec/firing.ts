/** Describes a step for people: each of its conditions, whether it holds, and the values that decide it. */

import { zxidText, type Zxid } from '../base/zxid.ts';
import { ackedConfig } from './reconfiguration.ts';
import type { Scope } from './rule.ts';
import { ackedThrough, promisedAndNotAhead, reportedLower } from './rules.ts';
import {
  at,
  commonPrefix,
  isCommitted,
  lastConfigIn,
  NONE,
  parentOf,
  serversWhere,
  type Config,
  type Server,
  type Zab,
} from './state.ts';
import { RULES, scopeOf, type ConditionText, type RuleName, type Step } from './step.ts';

export interface CheckedCondition {
  readonly text: string;
  readonly holds: boolean;
  /** The values that decide the condition, such as "the leader's history ends at 1.3, and its own ends at 1.2". */
  readonly values: string;
}

export interface Firing {
  readonly rule: RuleName;
  /** Name and ID of the server that takes the step. */
  readonly server: string;
  readonly sid: number;
  /** The transaction that the step names, or 0. */
  readonly zxid: Zxid;
  /** For example "s1 promise(s2, epoch 2, 1.3)". */
  readonly call: string;
  readonly conditions: readonly CheckedCondition[];
  /** Set if a purge shortened the history. Zab has no rule for that, so it's checked as a truncation. */
  readonly purgedFile?: string;
}

/** Describes a step and checks each of its conditions against `zab`, the state before the step. */
export function describeStep(zab: Zab, step: Step): Firing {
  const scope = scopeOf(zab, step);
  const { parameters, conditions } = RULES[step.rule];
  const { me, peer, epoch, zxid, config } = scope;
  const texts = {
    peer: nameOf(scope, peer),
    epoch: `epoch ${epoch}`,
    zxid: historyText(zxid),
    config: votersText(zab, config),
  };

  const values: Readonly<Record<string, (scope: Scope) => string>> = VALUES;
  return {
    rule: step.rule,
    server: me.name,
    sid: me.sid,
    zxid,
    call: `${me.name} ${step.rule}(${parameters.map((name) => texts[name]).join(', ')})`,
    conditions: Object.entries(conditions).map(([text, holds]) => ({
      text,
      holds: holds(scope),
      values: values[text]?.(scope) ?? '',
    })),
  };
}

/** What the server did wrong, if its step was a purge; otherwise null. */
export function describePurge({ server, purgedFile, zxid }: Firing): string | null {
  if (purgedFile === undefined) return null;
  return `${server} purges ${purgedFile}, so the history that would survive a power loss ${endText(zxid)}`;
}

/** Returns the first condition that doesn't hold. */
export function brokenCondition({ conditions }: Firing): CheckedCondition | undefined {
  return conditions.find(({ holds }) => !holds);
}

const VALUES: Readonly<Record<ConditionText, (scope: Scope) => string>> = {
  'it reports the epoch on its disk': ({ me, epoch }) =>
    `it reports ${epoch}, and acceptedEpoch is ${me.acceptedEpoch}`,
  'a quorum has reported lower epochs': (scope) => quorumText(scope, reportedLower(scope), scope.me.config),
  'someone proposed the epoch': ({ e, epoch }) => `epoch ${epoch} was ${e.isProposed ? '' : 'never '}proposed`,
  'the epoch is higher than its acceptedEpoch': acceptedText,
  'the epoch is on its disk': acceptedText,
  'it promises each epoch only once': promisedText,
  'it reports its whole history': ({ me, zxid }) =>
    `it reports ${historyText(zxid)}, and its history ${endText(me.history)}`,
  'it has promised the epoch to itself': (scope) =>
    `${promisedText(scope)}, and acceptedEpoch is ${scope.me.acceptedEpoch}`,
  'it chooses only once': leaderText,
  'the history is the one on its disk': ({ me, zxid }) =>
    `it chooses ${historyText(zxid)}, and its history ${endText(me.history)}`,
  'a quorum has promised, and none of them is more recent': promisesText,
  'it leads the epoch': leaderText,
  'it is synchronizing with its latest leader': ({ me, mine, epoch }) =>
    `it's ${mine.syncingTo === NONE ? 'not ' : ''}synchronizing in epoch ${epoch}, and acceptedEpoch is ${me.acceptedEpoch}`,
  'it only removes from the end': ({ me, zxid }) =>
    `its history goes from ${historyText(me.history)} to ${historyText(zxid)}`,
  "it keeps what it shares with the leader's history": ({ zab, me, mine, zxid }) =>
    mine.syncingTo === NONE
      ? 'no leader is sending it a history'
      : `the shared part ${endText(commonPrefix(zab, me.history, mine.syncingTo))}, and what it keeps ${endText(zxid)}`,
  "the leader's history is already on its disk": syncText,
  'its history has nothing that the leader lacks': ({ me, e }) =>
    `its history ${endText(me.history)}, and the leader's ${endText(e.proposed)}`,
  'currentEpoch is on its disk': ({ me, epoch }) => `the epoch is ${epoch}, and currentEpoch is ${me.currentEpoch}`,
  "the leader's history is on its disk": syncText,
  'it leads the epoch and is not established yet': leaderText,
  'a quorum has acked NEWLEADER': (scope) => quorumText(scope, ackedThrough(scope, 0), scope.e.config),
  'it has taken over any reconfiguration in that history': ({ zab, e }) =>
    lastConfigIn(zab, e.initial) === 0
      ? 'there is none'
      : `the last one is ${zxidText(lastConfigIn(zab, e.initial))}, and it uses ${configText(e.config)}`,
  'it is the established leader': leaderText,
  'it has applied the initial history': appliedInitialText,
  'it is the established leader, and the primary': leaderText,
  'the zxid is the next one of its epoch': ({ e, zxid }) =>
    `it proposes ${historyText(zxid)}, and the leader's history ${endText(e.proposed)}`,
  'the transaction is the next one after its history': (scope) =>
    `${followsText(scope)}, and its history ${endText(scope.me.history)}`,
  'it comes from the current leader or a later one that it accepted': ({ me, zxid }) =>
    `the transaction is ${historyText(zxid)}, currentEpoch is ${me.currentEpoch}, and acceptedEpoch is ${me.acceptedEpoch}`,
  'it has not accepted a later epoch': acceptedText,
  'it has acked NEWLEADER': ({ mine, epoch }) =>
    mine.syncingTo === NONE
      ? `it has${mine.acked === NONE ? "n't" : ''} in epoch ${epoch}`
      : "it's still synchronizing",
  'the proposal is on its disk': ({ me, zxid }) =>
    `it acks ${historyText(zxid)}, and its history ${endText(me.history)}`,
  'all earlier proposals are committed': (scope) =>
    `${followsText(scope)}, and the committed history ${endText(scope.e.committed)}`,
  'a quorum has acked the proposal': (scope) => quorumText(scope, ackedThrough(scope, scope.zxid), scope.e.config),
  'any reconfiguration up to it is committed': pendingText,
  'the follower has acked NEWLEADER, unless it only observes': ({ zab, e, peer }) => {
    const { name, isObserver } = at(zab.servers, peer);
    return `${name} ${isObserver ? 'observes' : at(e.members, peer).acked === NONE ? "hasn't acked" : 'has acked'}`;
  },
  'it is not serving': ({ me }) => servingText(me),
  'the leader has admitted it': ({ me, mine, epoch }) =>
    `${me.name} is ${mine.isAdmitted ? '' : 'not '}admitted to epoch ${epoch}`,
  'it has applied the initial history, unless it only observes': (scope) =>
    scope.me.isObserver ? `${scope.me.name} observes` : appliedInitialText(scope),
  'it has applied only committed transactions': ({ zab, me }) =>
    me.applied === 0
      ? 'it has applied nothing'
      : `it has applied ${historyText(me.applied)}, which ${committedText(zab, me.applied)}`,
  'the transaction is the next one after those it applied': (scope) =>
    `${followsText(scope)}, and what it applied ${endText(scope.me.applied)}`,
  'the transaction is committed, or the server is not serving': ({ zab, me, zxid }) =>
    `${historyText(zxid)} ${committedText(zab, zxid)}, and ${servingText(me)}`,
  'no other reconfiguration is in progress': pendingText,
  'it has proposed the configuration': pendingText,
  'a quorum of the old voters has acked it': (scope) => quorumText(scope, ackedConfig(scope), scope.e.config),
  'a quorum of the new voters has acked it': (scope) => quorumText(scope, ackedConfig(scope), scope.config),
  'a leader has committed the configuration': ({ zab, config }) =>
    `it uses ${configText(config)}, and the last committed one is ${zab.committedConfigs.map(zxidText).at(-1) ?? 'the first'}`,
  'it has accepted that epoch': acceptedText,
  'a leader proposed that history': ({ zxid }) => `its history ${endText(zxid)}`,
};

function nameOf({ zab }: Scope, server: number): string {
  return zab.servers[server]?.name ?? 'nobody';
}

function historyText(history: Zxid): string {
  return history === NONE ? 'an unknown history' : zxidText(history);
}

function endText(history: Zxid): string {
  return history === NONE ? "doesn't exist yet" : history === 0 ? 'is empty' : `ends at ${zxidText(history)}`;
}

function acceptedText({ me, epoch }: Scope): string {
  return `the epoch is ${epoch}, and acceptedEpoch is ${me.acceptedEpoch}`;
}

function promisedText(scope: Scope): string {
  return `it has promised epoch ${scope.epoch} to ${nameOf(scope, scope.mine.promisedTo)}`;
}

function promisesText(scope: Scope): string {
  const { zab, e, me, server } = scope;
  const counted = promisedAndNotAhead(scope);
  const ahead = serversWhere(zab, e.members, ({ promisedTo }) => promisedTo === server).filter(
    (each) => !counted.includes(each),
  );
  return `${quorumText(scope, counted, me.config)}${ahead.length === 0 ? '' : `; more recent: ${ahead.map(({ name }) => name).join(', ')}`}`;
}

function leaderText(scope: Scope): string {
  const { e, epoch } = scope;
  if (e.leader === NONE) return `epoch ${epoch} has no leader yet`;
  return `${nameOf(scope, e.leader)} leads epoch ${epoch} and is ${e.committed === NONE ? 'not established yet' : 'established'}`;
}

function syncText({ me, mine }: Scope): string {
  if (mine.syncingTo === NONE) return 'no leader is sending it a history';
  return `the leader's history ${endText(mine.syncingTo)}, and its own ${endText(me.history)}`;
}

function appliedInitialText({ me, e }: Scope): string {
  return `the initial history ${endText(e.initial)}, and what it applied ${endText(me.applied)}`;
}

function followsText({ zab, zxid }: Scope): string {
  const parent = parentOf(zab, zxid);
  return `${historyText(zxid)} ${parent === NONE ? 'was never proposed' : parent === 0 ? 'comes first' : `follows ${zxidText(parent)}`}`;
}

function committedText(zab: Zab, history: Zxid): string {
  return isCommitted(zab, history) ? 'is committed' : "isn't committed";
}

function servingText({ name, isServing }: Server): string {
  return `${name} ${isServing ? 'is' : "isn't"} serving`;
}

function pendingText({ e: { nextConfig } }: Scope): string {
  return nextConfig === null ? 'none is in progress' : `${configText(nextConfig)} is in progress`;
}

function configText({ version }: Config): string {
  return version === 0 ? 'the first configuration' : `configuration ${zxidText(version)}`;
}

function votersText(zab: Zab, { verifier }: Config): string {
  return `{${verifier.voters.map((sid) => zab.servers.find((each) => each.sid === sid)?.name ?? `server ${sid}`).join(', ')}}`;
}

function quorumText({ zab }: Scope, servers: readonly Server[], config: Config): string {
  return `{${servers.map(({ name }) => name).join(', ')}} of the voters ${votersText(zab, config)}`;
}

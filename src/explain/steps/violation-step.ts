/** Builds the last step of an explanation, and the marks that highlight what's wrong at that moment. */

import { joinWithAnd } from '../../base/english.ts';
import { truncateText } from '../../base/text.ts';
import type { Zxid } from '../../base/zxid.ts';
import { forEachZnodeChange } from '../../ensemble/txn-view.ts';
import { logView, processStatus, serverAt, serverContextOf, currentServers } from '../../ensemble/views.ts';
import { describeViolation } from '../../properties/catalog.ts';
import { parentPath } from '../../properties/history/znode-history.ts';
import { describeResult } from '../../text/narration/operations.ts';
import { nodeAt } from '../../zookeeper/server/tree/data-tree.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import { hasRecord } from '../../zookeeper/zab/txn-log.ts';
import { subjectAndVerb, quoteZnodeData, type StepCandidate } from './candidate.ts';
import { findFatalGap, unique, type ViolationEvidence } from './evidence.ts';
import type { ViolationMark } from './explanation.ts';
import { MISSING_TXN_LABEL } from './headlines.ts';
import { notesOfType } from './history.ts';
import { livenessSentences, livenessTitle } from './liveness-steps.ts';
import { txnText } from './write-steps.ts';

interface DamageDescription {
  readonly marks: readonly ViolationMark[];
  readonly sentences: readonly string[];
}

export function violationStep(evidence: ViolationEvidence): {
  readonly step: StepCandidate;
  readonly marks: readonly ViolationMark[];
} {
  const { violation, names, servers, clients, zxids, paths, harm, ensemble } = evidence;
  const [zxid] = zxids;
  const isMissing = harm.record === MISSING_TXN_LABEL && zxid !== undefined;
  const { marks, sentences } = isMissing ? describeMissingTxn(evidence, zxid) : describeOtherDamage(evidence);
  const actor = ensemble.world.record.node;
  const node = [...servers, ...clients].includes(actor) ? actor : (servers[0] ?? clients[0] ?? -1);
  const why = violation.kind === 'lost' ? ', which was committed' : '';
  const text = isMissing ? `Is missing ${names.zxid(zxid)}${why}` : harm.headline;
  const step = {
    kind: 'violation',
    weight: Infinity,
    event: violation.event,
    at: violation.at,
    node,
    servers,
    clients,
    zxids,
    paths,
  } as const;

  return {
    step: {
      ...step,
      title: livenessTitle(evidence) ?? violationTitle(evidence),
      sentences: [
        ...sentences,
        ...contradictionSentences(evidence),
        ...reusedZxidSentences(evidence),
        ...livenessSentences(evidence),
      ],
      callouts: node < 0 ? [] : [{ node, text }],
    },
    marks,
  };
}

/**
 * Returns the violation's title. If a gap in a server's log keeps it from starting, the title names that symptom
 * instead.
 */
function violationTitle(evidence: ViolationEvidence): string {
  const { violation, names, ensemble, harm, zxids } = evidence;
  const gap = findFatalGap(evidence);
  if (gap !== undefined) {
    const place = `${names.zxid(gap.zxid)} is where ${names.zxid(gap.expected)} should be`;
    return `${names.node(ensemble.world.record.node)} can't start because its log has a gap: ${place}`;
  }

  // The steps follow the first lost write to a znode, which needn't be the first lost transaction.
  const followed = violation.kind === 'lost' ? zxids.filter((zxid) => zxid !== harm.zxids?.[0]) : [];
  return [describeViolation(violation, names), ...followed.map(names.zxid)].join(' or ');
}

/** Says why a zxid was used twice, if every server that had logged it was wiped in between. */
function reusedZxidSentences({ violation, history, names }: ViolationEvidence): string[] {
  if (violation.property !== 'I-AGR' || violation.operands.zxid !== violation.operands.expected) return [];

  const { zxid } = violation.operands;
  const reusedAt = notesOfType(history, 'broadcast').findLast(({ note }) => note.txn.zxid === zxid)?.event ?? 0;
  const copies = notesOfType(history, 'logged').filter(({ event, note }) => note.txn.zxid === zxid && event < reusedAt);
  const wipes = notesOfType(history, 'acted').filter(
    ({ event, note }) => note.action.type === 'wipe' && note.applied && event < reusedAt,
  );
  const areAllWiped = copies.every((copy) => wipes.some(({ node, event }) => node === copy.node && event > copy.event));
  if (copies.length === 0 || !areAllWiped) return [];

  return [
    `${copies.length === 1 ? 'The only' : 'Every'} logged copy of the first ${names.zxid(zxid)} was wiped, so zxids are used again.`,
  ];
}

/** Says what two replies that disagree returned. */
function contradictionSentences({ violation, history, calls, names }: ViolationEvidence): string[] {
  if (violation.kind !== 'contradiction') return [];
  const [earlier, later] = notesOfType(history, 'client-returned')
    .filter(({ node, note }) => calls.some(({ client, call }) => call === note.call && client === names.node(node)))
    .map(({ note }) => note);
  if (earlier === undefined || later === undefined) return [];

  const [version, otherVersion] = [earlier, later].map(({ result }) =>
    result?.op === 'setData' ? result.stat.version : null,
  );
  if (version !== null && version === otherVersion) return [`Both writes returned version ${version}.`];

  const [first, second] = [earlier, later].map(({ error, result }) => truncateText(describeResult(error, result)));
  return first === second
    ? [`Both replies were: ${first}.`]
    : [`The earlier reply was: ${first}.`, `The later one was: ${second}.`];
}

function describeOtherDamage({
  harm,
  servers,
  clients,
  zxids: [zxid],
  paths,
  wrongZnode,
  names,
  violation,
}: ViolationEvidence): DamageDescription {
  const [server = -1] = servers;
  // The path of a rejected sequential create is only a prefix. The counter belongs to its parent.
  const [path] = violation.kind === 'number-taken' ? paths.map(parentPath) : paths;
  const isOnServers = clients.length === 0 || ('sid' in violation.operands && !('client' in violation.operands));
  const marks: ViolationMark[] = [];
  if (harm.record !== undefined && zxid !== undefined && server >= 0) {
    marks.push({ on: 'record', node: server, zxid, how: 'wrong', label: harm.record });
  }

  const label = wrongZnode === null ? harm.znode : wrongZnode.what === 'is missing' ? MISSING_TXN_LABEL : 'differs';
  if (label !== undefined && path !== undefined) marks.push({ on: 'znode', path, nodes: servers, label });
  const own = harm.node ?? (marks.length === 0 ? harm.record : undefined);
  const nodes = isOnServers ? servers : 'second' in violation.operands ? clients : clients.slice(0, 1);
  if (own !== undefined) marks.push(...nodes.map((node): ViolationMark => ({ on: 'node', node, label: own })));
  return {
    marks,
    sentences:
      wrongZnode === null
        ? []
        : [`On ${names.node(server)}, ${truncateText(`${wrongZnode.path} ${wrongZnode.what}`, 100)}.`],
  };
}

/** Marks the servers that lack a transaction, and the znode that it should have changed. */
function describeMissingTxn(evidence: ViolationEvidence, zxid: Zxid): DamageDescription {
  const { ensemble, history, names, servers, violation } = evidence;
  const [server = -1] = servers;
  const onDisk = currentServers(ensemble).flatMap(({ node }) =>
    logView(ensemble, node).some((each) => each.zxid === zxid) ? [node] : [],
  );
  // It reads the log as recovery does, which stops at a partial or damaged record.
  const holders = onDisk.filter((node) => hasRecord(serverContextOf(evidence.ensemble, node), zxid));
  const unreadable = onDisk.filter((node) => !holders.includes(node));
  const losses = [...notesOfType(history, 'truncated'), ...notesOfType(history, 'node-down')].filter(({ log }) =>
    log?.lost.includes(zxid),
  );
  const isLost = violation.property === 'I-LOSS';
  const losers = [...losses.map(({ node }) => node).filter((node) => !holders.includes(node)), ...unreadable];
  const lacking = unique([server, ...(isLost ? losers : [])]);
  const labelOf = (node: number): string => {
    if (holders.includes(node)) return 'not applied';
    if (unreadable.includes(node)) return 'unreadable';

    const loss = losses.findLast((each) => each.node === node);
    if (loss !== undefined) return loss.note.type === 'truncated' ? 'truncated' : 'lost in crash';

    const wasLogged = notesOfType(history, 'logged').some((each) => each.node === node && each.note.zxid === zxid);
    return wasLogged || !notesOfType(history, 'broadcast').some(({ note }) => note.zxid === zxid)
      ? MISSING_TXN_LABEL
      : 'never logged';
  };

  const records = lacking.map((node): ViolationMark => ({
    on: 'record',
    node,
    zxid,
    how: 'missing',
    label: labelOf(node),
  }));

  const znode = describeStaleZnode(evidence, zxid, lacking);
  const keepers = `${subjectAndVerb(holders, names, 'still has', 'still have')} ${names.zxid(zxid)} on disk`;
  const unapplied = holders.includes(server) ? `, but ${names.node(server)} hasn't applied it` : '';
  const copies = holders.length === 0 ? [] : [`${keepers}${unapplied}.`];
  const damage = unreadable.map(
    (node) => `${names.node(node)} wrote ${names.zxid(zxid)} to its log, but can't read it back.`,
  );
  const sentences = [...laterLossSentences(evidence, zxid), ...znode.sentences, ...damage, ...(isLost ? copies : [])];
  return { marks: [...records, ...znode.marks], sentences };
}

/** Connects the transaction in the violation's title with the lost write that the steps follow. */
function laterLossSentences({ harm, history, names }: ViolationEvidence, followed: Zxid): string[] {
  const named = harm.zxids?.find((zxid) => zxid > 0);
  const txn = notesOfType(history, 'broadcast').find(({ note }) => note.zxid === named)?.note.txn;
  if (txn === undefined || txn.zxid === followed) return [];
  return [`${names.zxid(txn.zxid)} is ${txnText(txn, names)}, and ${names.zxid(followed)} is missing too.`];
}

/** Describes the first znode on which the running servers among `lacking` don't show the transaction's change. */
function describeStaleZnode(
  { ensemble, history, names }: ViolationEvidence,
  zxid: Zxid,
  lacking: readonly number[],
): DamageDescription {
  const txn = notesOfType(history, 'broadcast').find(({ note }) => note.zxid === zxid)?.note.txn;
  const changes: { readonly change: string; readonly path: string }[] = [];
  if (txn !== undefined) forEachZnodeChange(txn, changes, (found, change, path) => void found.push({ change, path }));
  const [first] = changes;
  if (txn === undefined || first === undefined) return { marks: [], sentences: [] };

  const { change, path } = first;
  const { world } = ensemble;
  const copies = lacking
    .filter((node) => processStatus(world, node) === 'up')
    .map((node) => ({ node, znode: nodeAt(world.parts, serverAt(ensemble, node).refs, path) }))
    .filter(({ znode }) => (change.startsWith('create') ? znode === null : znode !== null && znode.mzxid < zxid));

  const znode = copies[0]?.znode;
  if (znode === undefined) return { marks: [], sentences: [] };

  const nodes = copies.flatMap((each) => (each.znode?.mzxid === znode?.mzxid ? [each.node] : [])).sort((a, b) => a - b);
  const body = bodyOf(txn);
  const [label, state] =
    znode === null
      ? [MISSING_TXN_LABEL, "doesn't exist"]
      : change === 'delete'
        ? ['should be deleted', 'still exists']
        : [
            body.type === 'setData' ? `should be ${quoteZnodeData(body.data)}` : 'out of date',
            `has the old value ${quoteZnodeData(znode.data)}`,
          ];

  return {
    marks: [{ on: 'znode', path, nodes, label }],
    sentences: [`${truncateText(path)} ${state} on ${joinWithAnd(nodes.map(names.node))}.`],
  };
}

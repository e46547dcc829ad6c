/** The inspector's details for one server. */

import { listWrittenSettings } from '../../actions/restart-settings.ts';
import { peek } from '../../base/parts.ts';
import { sortedKeys } from '../../base/table.ts';
import { escapeControlChars } from '../../base/text.ts';
import { noZxid, zxidText, type Zxid } from '../../base/zxid.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { isRunning } from '../../ensemble/health.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { specOfServer } from '../../ensemble/server-program.ts';
import { logView, findServer, nodeOfSid, serverView } from '../../ensemble/views.ts';
import { canRoundTrip } from '../../kernel/link-path.ts';
import { INSPECTOR_TEXT as WORDS } from '../../text/inspector.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import type { LearnerHandlerState } from '../../zookeeper/zab/leader-state.ts';
import type { QuorumConfig } from '../../zookeeper/zab/quorum-config.ts';
import { isTxn } from '../../zookeeper/zab/txn-log.ts';
import { ensembleConfigs, configsKnownToServer, formatConfigVersion } from '../facts/membership.ts';
import { processStateOf, serverStateOf } from '../facts/processes.ts';
import { NO_COMMITS } from '../facts/transactions.ts';
import { sessionOwnerName } from '../record/session-owners.ts';
import { znodeChangesOf, type ZnodeChange } from '../record/znode-changes.ts';
import { diskViewModel } from '../stage/disk.ts';
import {
  joinWithCommas,
  detailValue,
  detailRow,
  detailSection,
  makeDetails,
  type DetailValue,
  type DetailRow,
  type DetailSection,
  type InspectorDetails,
} from './details.ts';
import { threadSections } from './thread-rows.ts';

const { rows: NAMES, sections: TITLES } = WORDS;

export function serverDetails(ensemble: Ensemble, node: number, names: NameLookup): InspectorDetails | null {
  const handle = findServer(ensemble, node);
  if (handle === undefined) return null;

  const { power, state } = serverView(ensemble, node);
  const { process: processState, membership } = serverStateOf(ensemble.world, handle, ensembleConfigs(ensemble));
  const paused = processState === 'paused';
  const about = power === 'up' ? WORDS.server(state, membership === 'observer') : WORDS.power[power];
  return makeDetails(handle.name, paused ? `${about}, ${WORDS.paused}` : about, [
    ...serverSections(ensemble, node, names),
    detailSection('log', TITLES.log, logRows(ensemble, node)),
    ...(power === 'up' ? threadSections(ensemble, node, names) : []),
  ]);
}

/** The sections of a server's details, except for its threads. The list of an event's changes uses them too. */
export function serverSections(ensemble: Ensemble, node: number, names: NameLookup): DetailSection[] {
  const handle = findServer(ensemble, node);
  if (handle === undefined) return [];
  const isUp = serverView(ensemble, node).power === 'up';
  return [
    detailSection('role', TITLES.role, isUp ? roleRows(ensemble, handle, names) : []),
    detailSection('data', TITLES.data, dataRows(ensemble, handle)),
    detailSection('members', TITLES.members, memberRows(ensemble, handle, names)),
    detailSection('settings', TITLES.settings, settingRows(ensemble, node)),
    ...(isUp
      ? [
          ...leaderSections(ensemble, handle, names),
          detailSection('connections', TITLES.connections, connectionRows(ensemble, handle, names)),
        ]
      : []),
  ];
}

/** The settings that a restart has changed. */
function settingRows({ world, spec }: Ensemble, node: number): DetailRow[] {
  const own = specOfServer(world, node);
  const initial = new Map(listWrittenSettings({ ...spec.zoo, ...spec.server }));
  return listWrittenSettings({ ...own.zoo, ...own.server })
    .filter(([name, value]) => initial.get(name) !== value)
    .map(([name, value]) => detailRow(name, name, String(value)));
}

const LOG_ROWS = 8;

/** Newest records of the log, the last one first, with what each changes. */
function logRows(ensemble: Ensemble, node: number): DetailRow[] {
  return logView(ensemble, node)
    .slice(-LOG_ROWS)
    .toReversed()
    .map(({ zxid, synced, record }) => {
      const change = isTxn(record)
        ? `${bodyOf(record).type} ${znodeChangesOf(record).map(changeText).join(', ')}`.trim()
        : record.type;
      return detailRow(`log ${zxid}`, zxidText(zxid), synced ? change : `${change}; ${WORDS.notSynced}`);
    });
}

function changeText({ path, text }: ZnodeChange): string {
  return escapeControlChars(text === null || text === '' ? path : `${path} ${text}`);
}

function roleRows(ensemble: Ensemble, handle: ServerHandle, names: NameLookup): (DetailRow | null)[] {
  const { parts } = ensemble.world;
  const { state, zabState, serving, currentEpoch, acceptedEpoch } = serverView(ensemble, handle.node);
  const learner = peek(parts, handle.refs.learner);
  const { stage: leaderStage, quorumFormed } = peek(parts, handle.refs.leader);
  const leading = serving && !quorumFormed ? WORDS.standalone : WORDS.leaderStage(leaderStage);
  const stage = state === 'LOOKING' ? WORDS.looking : state === 'LEADING' ? leading : WORDS.learnerStage(learner.stage);

  const leader = findServer(ensemble, nodeOfSid(ensemble, learner.leader));
  const isPaused = processStateOf(ensemble.world, handle.node) === 'paused';
  const follows = state === 'FOLLOWING' || state === 'OBSERVING';
  return [
    detailRow('state', NAMES.state, state),
    detailRow('phase', NAMES.phase, zabState),
    detailRow('doing', NAMES.doing, isPaused ? WORDS.paused : stage),
    follows && leader !== undefined
      ? detailRow('leader', NAMES.leader, [detailValue(leader.name, { kind: 'server', node: leader.node })])
      : null,
    detailRow('serves', NAMES.serves, serving && !isPaused ? WORDS.yes : WORDS.no),
    ...(state === 'LOOKING' ? voteRows(ensemble, handle, names) : []),
    detailRow('currentEpoch', 'currentEpoch', String(currentEpoch)),
    detailRow('acceptedEpoch', 'acceptedEpoch', String(acceptedEpoch)),
  ];
}

/** Rows for the current and the next configuration. Empty while the initial configuration is in use. */
function memberRows(ensemble: Ensemble, handle: ServerHandle, names: NameLookup): DetailRow[] {
  const { current, next } = configsKnownToServer(ensemble, handle);
  const textOf = ({ verifier: { voters }, servers }: QuorumConfig): string => {
    const observers = servers.flatMap(({ sid, learnerType }) => (learnerType === 'OBSERVER' ? [sid] : []));
    return WORDS.members(names.servers(voters), names.servers(observers));
  };
  return [
    ...(current.version === 0
      ? []
      : [detailRow('config', WORDS.config(formatConfigVersion(current.version)), textOf(current))]),
    ...(next === null
      ? []
      : [detailRow('next-config', WORDS.nextConfig(formatConfigVersion(next.version)), textOf(next))]),
  ];
}

function voteRows(ensemble: Ensemble, { node, sid, refs }: ServerHandle, names: NameLookup): DetailRow[] {
  const { world } = ensemble;
  const { stage, proposal, recvset, logicalclock } = peek(world.parts, refs.election);
  if (stage === 'idle' || proposal.leader < 0) return [];

  const others = recvset.filter((vote) => vote.leader === proposal.leader && vote.sid !== sid);
  const voters = configsKnownToServer(ensemble, { node }).current.verifier.voters.length;
  return [
    detailRow(
      'vote',
      NAMES.vote,
      WORDS.vote(names.server(proposal.leader), proposal.peerEpoch, names.zxid(proposal.zxid)),
    ),
    detailRow('round', NAMES.round, String(logicalclock)),
    detailRow(
      'agree',
      NAMES.agree,
      WORDS.agree(names.servers([sid, ...others.map((vote) => vote.sid)].sort((a, b) => a - b)), voters),
    ),
  ];
}

/** Formats the last zxid of a log that may be empty. */
function formatLastZxid(zxid: Zxid): string {
  return zxid === noZxid ? WORDS.none : zxidText(zxid);
}

function dataRows(ensemble: Ensemble, handle: ServerHandle): (DetailRow | null)[] {
  const { parts } = ensemble.world;
  const { power, clock, lastProcessedZxid, lastLoggedZxid, lastSyncedZxid } = serverView(ensemble, handle.node);
  const { unsynced, faults } = diskViewModel(ensemble, serverView(ensemble, handle.node), NO_COMMITS);
  const logged = formatLastZxid(lastLoggedZxid);
  const showsRelease = ensemble.servers.some(({ preset }) => preset !== 'fixed');
  return [
    showsRelease ? detailRow('release', NAMES.release, handle.preset) : null,
    power === 'up' ? detailRow('applied', NAMES.applied, zxidText(lastProcessedZxid)) : null,
    detailRow('logged', NAMES.logged, unsynced === 0 ? logged : `${logged}; ${WORDS.unsynced(unsynced)}`),
    detailRow('durable', NAMES.durable, formatLastZxid(lastSyncedZxid)),
    faults.length === 0 ? null : detailRow('disk', NAMES.disk, faults.join(', ')),
    clock === 100 ? null : detailRow('clock', NAMES.clock, WORDS.clockSpeed(clock)),
    power === 'up'
      ? detailRow('nodes', NAMES.nodes, [
          detailValue(String(peek(parts, handle.refs.tree).nodeCount), { kind: 'znode', path: '/' }),
        ])
      : null,
    power === 'up' ? detailRow('sessions', NAMES.sessions, sessionValues(ensemble, handle)) : null,
  ];
}

function sessionValues(ensemble: Ensemble, { refs }: ServerHandle): DetailValue[] {
  const sessions = sortedKeys(peek(ensemble.world.parts, refs.sessions));
  return sessions.length === 0
    ? [detailValue(WORDS.none)]
    : joinWithCommas(sessions.map((id) => detailValue(sessionOwnerName(ensemble, id), { kind: 'session', id })));
}

function leaderSections(ensemble: Ensemble, { node, sid, refs }: ServerHandle, names: NameLookup): DetailSection[] {
  const { parts } = ensemble.world;
  if (serverView(ensemble, node).state !== 'LEADING') return [];
  const { handlers, outstandingProposals } = peek(parts, refs.leader);
  return [
    detailSection(
      'learners',
      TITLES.learners,
      handlers.map(({ ref }) => learnerRow(ensemble, sid, peek(parts, ref), names)),
    ),
    detailSection(
      'proposals',
      TITLES.proposals,
      outstandingProposals.map(({ txn, acks }) =>
        detailRow(`proposal ${txn.zxid}`, WORDS.proposal(zxidText(txn.zxid)), WORDS.acks(names.servers(acks))),
      ),
    ),
  ];
}

function learnerRow(
  ensemble: Ensemble,
  leader: number,
  { key, sid, stage }: Readonly<LearnerHandlerState>,
  names: NameLookup,
): DetailRow {
  const name = sid === 0 ? WORDS.nobody : names.server(sid);
  const node = nodeOfSid(ensemble, sid);
  const isBelief = stage === 'main' && node !== -1 && !isFollowing(ensemble, node, leader);
  const text = isBelief ? WORDS.believed(WORDS.handlerStage(stage)) : WORDS.handlerStage(stage);
  return detailRow(`learner ${key}`, name, [detailValue(text, node === -1 ? null : { kind: 'server', node })]);
}

/**
 * Whether the server still follows this leader. A leader learns late that a follower has left, is paused, or is cut
 * off.
 */
function isFollowing(ensemble: Ensemble, node: number, leader: number): boolean {
  const { state } = serverView(ensemble, node);
  const refs = findServer(ensemble, node)?.refs;
  const isInReach = ensemble.servers.some(
    (each) => each.sid === leader && canRoundTrip(ensemble.world, each.node, node),
  );
  const isLearner = isRunning(ensemble.world, node) && isInReach && (state === 'FOLLOWING' || state === 'OBSERVING');
  return isLearner && refs !== undefined && peek(ensemble.world.parts, refs.learner).leader === leader;
}

function connectionRows(ensemble: Ensemble, { refs }: ServerHandle, names: NameLookup): DetailRow[] {
  const { parts } = ensemble.world;
  const { data, child } = peek(parts, refs.watches);
  return peek(parts, refs.connections).slots.flatMap((connection): DetailRow[] => {
    if (connection === null || connection.stage !== 'established') return [];
    const { id, session, outstandingCount } = connection;
    const watches = (data.byConnection.get(String(id))?.size ?? 0) + (child.byConnection.get(String(id))?.size ?? 0);
    const more = [
      ...(outstandingCount > 0 ? [WORDS.unanswered(outstandingCount)] : []),
      ...(watches > 0 ? [WORDS.watches(watches)] : []),
    ];

    const value = [
      detailValue(`session ${names.session(session)}`, { kind: 'session', id: session }),
      ...more.map((text) => detailValue(`, ${text}`)),
    ];

    return [detailRow(`connection ${id}`, sessionOwnerName(ensemble, session), value)];
  });
}

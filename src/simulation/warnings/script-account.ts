/** Follows a run, and keeps account of what its script's lines really did. It's copied with the world. */

import { affectedNodes } from '../../actions/line.ts';
import { exitNoteOf, notesOf, type ActionNote, type EventNote } from '../../actions/note.ts';
import { chooseRemedy } from '../../actions/remedy.ts';
import { joinFirstFew } from '../../base/english.ts';
import { kindOf, type ExitReason } from '../../base/step.ts';
import { shortenMiddle } from '../../base/text.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { isServer } from '../../ensemble/views.ts';
import type { CaughtNote } from '../../kernel/network-note.ts';
import type { World } from '../../kernel/world.ts';
import { followIdlePeriods, type IdlePeriods } from '../../measurements/idle-periods.ts';
import { endingOf } from '../../measurements/requests.ts';
import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';
import { valueAt } from '../../scenario/yaml-text.ts';
import { sourceLineText } from '../../text/narration/programs.ts';
import { describeRemedy } from '../../text/narration/remedy.ts';
import { callerReply } from '../../zookeeper/client/caller-reply.ts';
import { isSequence } from '../../zookeeper/client/sequence.ts';
import { SNAPSHOT } from '../../zookeeper/zab/thread-kinds.ts';
import { canConnect } from '../conditions/first-sessions.ts';
import { followsWaitForServers, scriptStateOf, type ScriptState } from '../driver.ts';
import type { RequestCounts } from '../evidence.ts';
import type { ExpectationState } from '../outcome.ts';
import { editsVoters } from '../scenario-members.ts';
import { armRule, dropFiredRules, followNearMisses, type ArmedRules } from './armed-faults.ts';
import { blockedRequestWarning, causesClientTimeout } from './blocked-requests.ts';
import {
  withoutOldTimeout,
  changedTimeoutWarning,
  groupOfEvent,
  crowdedServerWarnings,
  strandedWarning,
  unknownPeerWarning,
  waitForClients,
} from './client-warnings.ts';
import { earlierExpiryWarning } from './earlier-expiry.ts';
import { strangersWarning, unmodeledBugWarning } from './member-warnings.ts';
import { misreadValues } from './misread-values.ts';
import { followMoveLines, followMoves, type PendingMove } from './missed-moves.ts';
import { findMissingParent } from './missing-parents.ts';
import { misspelledPathWarnings } from './misspelled-paths.ts';
import { followFaults, NO_FAULTS_WATCHED, watchFault, type FaultWatch } from './misspent-faults.ts';
import { overlappingRestartWarning } from './overlapping-restarts.ts';
import { followProgramWarnings, type OpenWarning } from './program-warnings.ts';
import { longSetWatchesWarning, newerTxnWarning, omittedServerWarning, refusedConfigWarning } from './real-refusals.ts';
import { releaseDifferenceWarning } from './release-differences.ts';
import { findSettingCause, followOversizedSessions } from './setting-causes.ts';
import { isTimeoutSign, shortChaosWarning } from './short-chaos.ts';
import { silentHostWarning } from './silent-hosts.ts';
import { followTerms, openTerms, type UnmatchedTerm } from './unmatched-terms.ts';
import { lineBefore, NO_PLACE, type RunWarning } from './warning.ts';

export interface EnteredLine {
  readonly line: ScriptLine;
  readonly at: number;
  readonly acted: readonly ActionNote[];
}

/** Every field is replaced instead of changed, so a shallow copy is independent. */
export interface ScriptAccount extends ArmedRules {
  readonly misread: readonly RunWarning[];
  script: ScriptState | null;
  current: EnteredLine | null;
  previous: EnteredLine | null;
  /** The workload lines that ran at the same moment as the latest one. */
  workloads: readonly EnteredLine[];
  /** Of the script's own lines. */
  requests: RequestCounts;
  faults: FaultWatch;
  warnings: readonly RunWarning[];
  startedPrograms: readonly number[];
  programWarnings: readonly OpenWarning[];
  /** Each as `file:line`. */
  reachedAssertions: readonly string[];
  unmatchedTerms: readonly UnmatchedTerm[];
  idlePeriods: readonly IdlePeriods[];
  oversizedSessions: readonly string[];
  moves: readonly PendingMove[];
  /** The warning for a `chaos` line, until a timeout disproves it. */
  shortChaos: RunWarning | null;
  /** The servers that exited without being asked to, and haven't been started since. */
  exits: readonly { readonly node: number; readonly reason: ExitReason }[];
}

const QUOTE_LENGTH_MAX = 120;
/** Verbs that a script uses to change a state. Others, such as `calm` or `link`, are often written just in case. */
const STATE_VERBS: readonly string[] = [
  'start',
  'stop',
  'kill',
  'power-loss',
  'pause',
  'resume',
  'unstall',
  'cut',
  'mend',
  'cut-off',
  'let-back',
];
/** Faults that need time to have any effect, by the verb that ends them. */
const ENDED_FAULTS: Readonly<Record<string, readonly string[]>> = {
  resume: ['pause'],
  heal: ['partition', 'isolate', 'cut'],
  'let-back': ['cut-off'],
  calm: ['pause', 'partition', 'isolate', 'cut', 'cut-off'],
};

export function makeScriptAccount(scenario: Scenario): ScriptAccount {
  return {
    misread: [...misreadValues(scenario), ...misspelledPathWarnings(scenario), ...crowdedServerWarnings(scenario)],
    script: null,
    current: null,
    previous: null,
    workloads: [],
    requests: { ended: 0, failed: 0 },
    unfired: [],
    faults: NO_FAULTS_WATCHED,
    warnings: [],
    startedPrograms: [],
    programWarnings: [],
    reachedAssertions: [],
    unmatchedTerms: openTerms(scenario),
    idlePeriods: [],
    oversizedSessions: [],
    moves: [],
    shortChaos: null,
    exits: [],
  };
}

/** Records the latest event. Call it before the expectations see it, because they forget a call once it has returned. */
export function updateAccount({ account, calls }: ExpectationState, scenario: Scenario, ensemble: Ensemble): void {
  const { world } = ensemble;
  const { record } = world;
  if (account.unfired.length > 0) dropFiredRules(account, world);
  if (account.unfired.length > 0 && record.effect?.type === 'send') followNearMisses(account, world);
  const blocker = account.faults.blockers.find(({ note }) => causesClientTimeout(world, note))?.note;
  account.faults = followFaults(account.faults, ensemble);
  if (record.input?.type === 'packet') warn(account, longSetWatchesWarning(ensemble));
  if (record.actor === 'driver') onDriverEvent(account, scenario, ensemble);
  for (const note of notesOf(record)) {
    if (note.type === 'node-up') account.exits = account.exits.filter(({ node }) => node !== record.node);
    if (account.shortChaos !== null && isTimeoutSign(note)) account.shortChaos = null;
    account.idlePeriods = followIdlePeriods(account.idlePeriods, note, record.node, world.now);
    account.oversizedSessions = followOversizedSessions(account.oversizedSessions, note);
    if (account.unmatchedTerms.length > 0) account.unmatchedTerms = followTerms(account.unmatchedTerms, note);
    if (account.moves.length > 0) onMoveProgress(account, record.node, note);
    warn(account, modelGapWarning(ensemble, note));
    warn(account, releaseDifferenceWarning(ensemble, note));
    if (note.type === 'client-returned' || note.type === 'client-sequence-done') {
      const index = calls.get(note.call);
      const reply = note.type === 'client-returned' ? callerReply(note) : note;
      if (index !== undefined) onReply(account, ensemble, scenario, scenario.lines[index], reply, blocker);
      else if (account.workloads.length > 0) onBackgroundReply(account, world, scenario, note);
    } else if (note.type === 'client-session') onSession(account, scenario, ensemble, note.timeoutMs);
    else if (note.type === 'acted' && record.actor === 'input') armRule(account, world, note.action, null);
    else if (note.type === 'program-started') {
      account.startedPrograms = including(account.startedPrograms, [record.node]);
    } else if (note.type === 'program-warned') {
      account.programWarnings = followProgramWarnings(account.programWarnings, note, groupOfEvent(scenario, ensemble));
    } else if (note.type === 'program-asserted') {
      account.reachedAssertions = including(account.reachedAssertions, [sourceLineText(note.place)]);
    } else if (note.type === 'sync-plan') warn(account, noHistoryWarning(scenario, note));
    else if (note.type === 'snapshot-begun' && kindOf(record.thread) === SNAPSHOT && account.workloads.length > 0) {
      warn(account, sharedDiskWarning(scenario));
    } else if (note.type === 'call-sent') warn(account, unknownPeerWarning(scenario, ensemble, note));
  }

  const exit = exitNoteOf(record);
  if (exit !== null && exit.why !== 'stopped') {
    account.exits = [
      ...account.exits.filter(({ node }) => node !== record.node),
      { node: record.node, reason: exit.why },
    ];
  }
}

function modelGapWarning(ensemble: Ensemble, note: EventNote): RunWarning | null {
  if (note.type === 'elected' || note.type === 'notification-timeout') return silentHostWarning(ensemble);
  if (note.type === 'logged') return newerTxnWarning(ensemble, note);
  if (note.type === 'recovered') return newerTxnWarning(ensemble, note) ?? omittedServerWarning(ensemble);
  if (note.type === 'node-up' && isServer(ensemble, ensemble.world.record.node)) return refusedConfigWarning(ensemble);
  return null;
}

function onMoveProgress(account: ScriptAccount, node: number, note: EventNote): void {
  const { moves, warning } = followMoves(account.moves, node, note);
  account.moves = moves;
  warn(account, warning);
}

function onSession(account: ScriptAccount, scenario: Scenario, ensemble: Ensemble, timeoutMs: number): void {
  account.warnings = withoutOldTimeout(account.warnings, scenario, ensemble);
  warn(account, changedTimeoutWarning(scenario, ensemble, timeoutMs));
}

function including<T>(list: readonly T[], more: readonly T[]): readonly T[] {
  return more.every((each) => list.includes(each)) ? list : [...new Set([...list, ...more])];
}

export function warn(account: ScriptAccount, warning: RunWarning | null): void {
  if (warning !== null && !account.warnings.some((each) => isRepeat(each, warning))) {
    account.warnings = [...account.warnings, warning];
  }
}

/** Whether two warnings count as one. A line in a `repeat`, or a group's, gets one of each kind. */
export function isRepeat(a: RunWarning, b: RunWarning): boolean {
  // After the first difference, a release's run would be another one.
  if (a.kind === 'releases-differ') return b.kind === a.kind;
  return (
    a.kind === b.kind &&
    a.place.line === b.place.line &&
    (a.place.line === 0 ? a.text === b.text : a.place.column === b.place.column)
  );
}

function onDriverEvent(account: ScriptAccount, scenario: Scenario, ensemble: Ensemble): void {
  const { lines } = scenario;
  const { world } = ensemble;
  const script = scriptStateOf(world);
  // Chaos also acts as the driver, but leaves the script's state alone.
  if (script === account.script) return;

  account.script = script;
  for (const note of notesOf(world.record)) {
    const line = note.type === 'script' && note.what === 'entered' ? lines[note.line] : undefined;
    const { current } = account;
    if (line !== undefined) account.current = { line, at: world.now, acted: [] };
    if (line !== undefined) {
      warn(account, (editsVoters(line) ? unmodeledBugWarning : strangersWarning)(scenario, ensemble));
    }

    if (note.type === 'script' && note.what === 'reached' && current !== null) {
      warn(account, earlierExpiryWarning(ensemble, current.line, script.bindings));
    }

    if (note.type !== 'acted' || current === null) continue;
    warn(account, strandedWarning(ensemble, current.line, note.action));
    account.shortChaos ??= shortChaosWarning(ensemble, current.line, note.action);
    account.moves = followMoveLines(scenario, account.moves, current.line, note);
    account.current = { ...current, acted: [...current.acted, note] };
    armRule(account, world, note.action, current.line);
    account.faults = watchFault(account.faults, scenario, ensemble, current.line, note);
  }

  const { current, previous } = account;
  if (current === null || lines[script.line] === current.line) return;

  warn(account, overlappingRestartWarning(ensemble, current, previous));

  const before = previous?.at === world.now ? previous : null;
  const problem = findIdleLine(ensemble, current, before);
  if (problem !== null) {
    warn(account, { kind: 'no-effect', text: `"${current.line.text}" ${problem}`, place: current.line.place });
  } else if (isRedundant(current)) {
    account.unfired = account.unfired.map((rule) => ({ ...rule, idleLine: current.line }));
  }

  if (current.line.verb === 'workload') onWorkload(account, current);

  if (current.acted.length > 0) account.previous = current;
  account.current = null;
}

function onWorkload(account: ScriptAccount, current: EnteredLine): void {
  const sendersOf = ({ acted }: EnteredLine): string[] =>
    acted.flatMap(({ action }) =>
      action.type === 'workload' && action.rate !== 0 ? action.nodes.map((node) => `${action.name} ${node}`) : [],
    );

  const taken = new Set(valueAt(current.line, ['value', 'do']) === undefined ? [] : sendersOf(current));
  const earlier = account.workloads.filter(({ at }) => at === current.at);
  const replaced = earlier.find(
    (each) => sendersOf(each).length > 0 && sendersOf(each).every((sender) => taken.has(sender)),
  );
  account.workloads = [...earlier.filter((each) => each !== replaced), current];
  if (replaced === undefined) return;

  const text = `"${replaced.line.text}" was replaced at once by a workload of the same name. To run both, name them with "as"`;
  warn(account, { kind: 'no-effect', text, place: replaced.line.place });
}

/**
 * Returns a warning if a server needs a snapshot only because `hardware.data` comes without the transactions that wrote
 * it. A wiped or added server needs one in any case.
 */
function noHistoryWarning(
  { document, lines, placeOf }: Scenario,
  plan: Extract<EventNote, { type: 'sync-plan' }>,
): RunWarning | null {
  if (plan.bytes === undefined || plan.peerLastZxid !== 0 || document.hardware?.data === undefined) return null;
  if (lines.some(({ verb }) => verb === 'wipe' || verb === 'add')) return null;
  const text =
    'a server was sent all the data, because it had never logged a transaction. Write a znode and wait before the fault';
  return { kind: 'no-history', text, place: placeOf(['hardware', 'data']) };
}

/**
 * Returns a warning that snapshots don't slow the log. Without it, a workload that runs through a periodic snapshot
 * would seem to show that the size of the data doesn't matter.
 */
function sharedDiskWarning({ document, placeOf }: Scenario): RunWarning | null {
  if (document.hardware?.data === undefined) return null;
  const text = `snapshots didn't slow the log's fsyncs, as if dataLogDir had its own disk. To approximate a shared disk, add "disk: { server: all, slow: 10 }" with your own factor`;
  return { kind: 'not-modeled', text, place: placeOf(['hardware', 'data']) };
}

function isRedundant({ acted }: EnteredLine): boolean {
  return acted.length > 0 && acted.every(({ upshot, isProlonging }) => upshot === 'already' && isProlonging !== true);
}

/**
 * Says why the line that has just ended did nothing. `before` is the last line that acted, unless time has passed
 * since.
 */
function findIdleLine(ensemble: Ensemble, current: EnteredLine, before: EnteredLine | null): string | null {
  const { line, acted } = current;
  const nodesOf = (notes: readonly ActionNote[]): number[] =>
    affectedNodes(
      ensemble,
      notes.map(({ action }) => action),
    );

  if (STATE_VERBS.includes(line.verb) && isRedundant(current)) {
    const remedy = chooseRemedy(acted);
    if (remedy !== null) return `changed nothing, because ${describeRemedy(remedy, makeNameLookup(ensemble))}`;

    const names = [...new Set(nodesOf(acted))].flatMap((node) => ensemble.world.nodes[node]?.name ?? []);
    return `changed nothing, because that was already the case${names.length === 0 ? '' : ` for ${joinFirstFew(names)}`}`;
  }

  if (before === null || ENDED_FAULTS[line.verb]?.includes(before.line.verb) !== true) return null;

  const hit = nodesOf(before.acted);
  const freed = nodesOf(acted);
  const isEnded = freed.length === 0 || hit.every((node) => freed.includes(node));
  return isEnded ? `ended "${before.line.text}" before any time had passed. Put a "wait" between them` : null;
}

function onReply(
  account: ScriptAccount,
  ensemble: Ensemble,
  { lines }: Scenario,
  line: ScriptLine | undefined,
  note: Parameters<typeof endingOf>[0],
  blocker: CaughtNote | undefined,
): void {
  if (line?.verb !== 'operation' || isSequence(line.operation) !== (note.type === 'client-sequence-done')) return;

  const { error, outcome } = endingOf(note, true);
  // Watching a znode that doesn't exist yet is what exists is for.
  const awaitsZnode = error === 'NONODE' && line.operation.op === 'exists' && line.operation.watch;
  const isUnexpected = error !== 'OK' && !awaitsZnode && line.expect === undefined;
  account.requests = { ended: account.requests.ended + 1, failed: account.requests.failed + Number(isUnexpected) };
  if (!isUnexpected) return;

  // A script sends a request with `async` so that a fault can interrupt it.
  if (outcome === 'unknown' && line.async === true) return;

  if (blocker !== undefined) return warn(account, blockedRequestWarning(ensemble, line, blocker));

  const parent = error === 'NONODE' ? findMissingParent(ensemble, lines, line, note) : null;
  const cause = parent ?? findSettingCause(ensemble.world, line.operation.op, error, account.oversizedSessions);
  const isEarly = cause === null && error === 'CONNECTIONLOSS' && outcome === 'failed';
  const isStale = cause === null && error === 'CONNECTIONLOSS' && mayUseDeadConnection(lines, lines.indexOf(line));
  const wait =
    (isEarly || isStale) && canConnect(ensemble, ensemble.world.record.node) ? waitForClients([line.client]) : null;
  const usual = wait === null ? "If that's intended, add" : `Wait with "${wait}", or add`;
  const added = wait === null ? (parent?.added ?? []) : [wait];
  const advice = parent?.advice ?? `${usual} "expect: ${error}"`;
  const why = cause === null ? (isEarly ? ' before it was sent' : '') : `, because ${cause.reason}`;
  warn(account, {
    kind: 'unchecked-failure',
    text: `"${shortenMiddle(line.text, QUOTE_LENGTH_MAX)}" failed with ${error}${why}. ${advice}`,
    place: line.place,
    ...(cause !== null && { cause: cause.reason }),
    ...(added.length > 0 && { advisedLines: added.map((text) => lineBefore(line, text)) }),
  });
}

/** A wait for servers doesn't wait for a client to notice that its own server has gone silent. */
function mayUseDeadConnection(lines: readonly ScriptLine[], index: number): boolean {
  const silencingVerbs = ['isolate', 'partition', 'pause', 'power-loss'];
  return followsWaitForServers(lines, index) && lines.slice(0, index).some(({ verb }) => silencingVerbs.includes(verb));
}

/** Warns about a workload's error if a setting causes it. Its other errors are results. */
function onBackgroundReply(
  account: ScriptAccount,
  world: World,
  { document, placeOf }: Scenario,
  note: EventNote,
): void {
  if (note.type !== 'client-returned' || note.error === 'OK') return;
  const cause = findSettingCause(world, note.operation.op, note.error, account.oversizedSessions);
  if (cause === null) return;

  const text = `requests failed with ${note.error}, because ${cause.reason}`;
  const path = ['ensemble', cause.setting];
  warn(account, {
    kind: 'unchecked-failure',
    text,
    place: valueAt(document, path) === undefined ? NO_PLACE : placeOf(path),
    explains: note.error,
  });
}

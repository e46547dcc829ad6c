/** Explains a run that gets nowhere: where it last made progress, and what has kept repeating since. */
import { formatCount, joinWithAnd } from '../../../base/english.ts';
import { compareText } from '../../../base/text.ts';
import { timeSpanText } from '../../../text/time.ts';
import { messageName, writesIn } from '../payloads.ts';
import type { TraceAction } from '../schema.ts';
import { changesDisk, changesLog, isEqual } from './disk-change.ts';
import { kindOf, senderOf } from './elections.ts';
import { endangeredEntrySteps } from './endangered.ts';
import { stepAt, stepsAt, type Findings, type Step } from './findings.ts';
import { actionsOf, isElection, isFault, isReceipt, isRestart, momentAt, pastOf, serversAt, type History, type Moment } from './history.ts';
import { appliedText, code, diskText, timeOf } from './phrases.ts';
import { acceptedAttempts, traceRequests, type TracedRequest } from './requests.ts';

const REPEATS_MIN = 3;
const PATTERNS_MAX = 8;
const SILENCE_US = 1_000_000;

/** With these verdicts, the grader didn't wait for replies or for followers, so a late one proves nothing. */
const NO_LEADER = /^(?:No leader lasts|There is no leader)/;

export function explainNoProgress(history: History, isFlood: boolean, verdictText: string): Findings {
  const { moments } = history;
  const last = momentAt(history, moments.length);
  const running = serversAt(history, last).filter(({ event }) => event.type !== 'crash');
  const lacksLeader = NO_LEADER.test(verdictText);
  const [waiting] = traceRequests(history)
    .filter(({ reply }) => !lacksLeader && reply === null)
    .sort((a, b) => a.client - b.client);
  const newest = [...history.firstApplied.keys()].reduce((a, b) => Math.max(a, b), 0);
  const behind = running.find(({ applied }) => !lacksLeader && applied < newest);

  const calm = moments.findLast((moment) => isFault(moment) || moment.arrival?.action.do === 'reply')?.number ?? 0;
  const tail = moments.slice(isFlood ? Math.floor(moments.length / 2) : calm).filter(({ node }) => history.byServer.has(node));
  const found = [
    ...endangeredEntrySteps(history, last),
    ...repeatingSteps(history, tail, behind?.node),
    ...(running.length > 1 ? running.flatMap((server) => lostTimerSteps(history, server)) : []),
    ...(waiting === undefined || isFlood ? [] : requestSteps(history, waiting, last)),
    ...(behind === undefined ? [] : lastProgressSteps(history, behind)),
    // A program that never gets going may have printed why when it started.
    ...stepAt(history.firstApplied.get(newest)?.moment ?? moments.find((moment) => actionsOf(moment, 'log').length > 0)),
  ];
  const leader = moments.findLast(isElection);
  if (leader !== undefined && !found.some(({ moment }) => isElection(moment))) found.push(...stepAt(leader, timersNote(leader)));

  const end =
    found
      .map(({ moment }) => moment)
      .sort((a, b) => a.number - b.number)
      .at(-1) ?? last;
  return {
    steps: [...found, ...stepAt(end, ...finalNotes(running))],
    end,
    verdict: { headline: isFlood ? 'The servers handle too many events' : stallHeadline(waiting, behind) },
  };
}

function stallHeadline(waiting: TracedRequest | undefined, behind: Moment | undefined): string {
  if (waiting !== undefined) return 'A request never gets a reply';
  return behind === undefined ? 'The servers have no lasting leader' : `${behind.node} never catches up`;
}

/** Shows one round of the events that recur, each with its count. */
function repeatingSteps(history: History, tail: readonly Moment[], behind: string | undefined): Step[] {
  const patterns = new Map<string, Moment[]>();
  for (const moment of tail) {
    const isFocus = moment.node === behind || moment.arrival?.sender.node === behind;
    const key = `${behind !== undefined && isFocus} ${patternOf(moment)}`;
    if (patterns.get(key)?.push(moment) === undefined) patterns.set(key, [moment]);
  }

  // By the middle, whatever the last fault set off has settled. A round starts with the rarest timer.
  const middle = tail[Math.floor(tail.length / 2)]?.number ?? 0;
  const recurring = [...patterns.values()].filter((all) => all.length >= REPEATS_MIN && all.some(({ number }) => number >= middle));
  const frequent = recurring.sort((a, b) => b.length - a.length);
  const isNotable = ([first]: readonly Moment[]): boolean =>
    first !== undefined && (first.node === behind || !isReceipt(first) || isElection(first));
  const shown = [...new Set([...frequent.filter(isNotable).slice(0, PATTERNS_MAX - 3), ...frequent])].slice(0, PATTERNS_MAX);
  const start = frequent.findLast((all) => shown.includes(all) && all[0]?.event.type === 'timer')?.find(({ number }) => number >= middle);

  return shown.flatMap((all) => {
    const moment = all.find(({ number }) => number >= (start?.number ?? middle)) ?? all.at(-1);
    if (moment === undefined) return [];
    const isSending = actionsOf(moment, 'send').length > 0;
    const mayNeedTimer = moment.arrival === null || (isReceipt(moment) && moment.event.actions.length > 0);
    const timers = mayNeedTimer ? [...timeoutNotes(history, moment), timersNote(moment)] : [];
    return [
      {
        moment,
        notes: [...timers, repeatNote(moment, all)],
        isDanger: behind === undefined ? isSending : moment.node === behind && (isSending || isReceipt(moment)),
      },
    ];
  });
}

/** Events have the same pattern if their messages have the same names and yes-or-no fields. */
function patternOf({ event, arrival }: Moment): string {
  const outline = (action: TraceAction): string => {
    if (action.do !== 'send') return action.do;
    const flags = Object.values(action.message ?? {}).filter((value) => typeof value === 'boolean');
    return `${messageName(action.message)} ${flags.join()}`;
  };
  const response = event.actions.filter((action) => 'to' in action || action.do === 'lead').map(outline);
  return [event.type === 'timer' ? event.name : event.type, arrival && outline(arrival.action), ...new Set(response)].join('|');
}

function repeatNote(moment: Moment, all: readonly Moment[]): string {
  const servers = joinWithAnd([...new Set(all.map(({ node }) => node))].sort(compareText));
  const isSame =
    isReceipt(moment) &&
    all.slice(all.indexOf(moment)).every((each) => isReceipt(each) && isEqual(each.arrival.action.message, moment.arrival.action.message));
  const span = `from ${timeOf(all[0] ?? moment)} to ${timeOf(all.at(-1) ?? moment)}`;
  return `This keeps repeating on ${servers}: ${formatCount(all.length)} times ${span}.${isSame && all.at(-1) !== moment ? ' The message that arrives never changes again.' : ''}`;
}

function timersNote(moment: Moment): string {
  const changes = [...new Map(actionsOf(moment, 'timer').map(({ name, after }) => [name, after]))].map(([name, after]) =>
    after === null ? `cancels timer ${code(name)}` : `sets timer ${code(name)} to ${[...new Set(after)].join('–')} ms`,
  );
  return changes.length === 0 ? 'It sets no timer.' : `It ${joinWithAnd(changes)}.`;
}

/** A timeout that changes the disk usually starts an election, so it matters when the server last heard from another. */
function timeoutNotes(history: History, moment: Moment): string[] {
  const { event, node, change } = moment;
  const heard = event.type === 'timer' && changesDisk(change) ? pastOf(history, node, moment).findLast(isReceipt) : undefined;
  if (event.type !== 'timer' || heard === undefined) return [];
  const ago = (other: Moment): string => `${timeSpanText(event.at - other.event.at)} earlier`;
  return [
    `It set this timer ${ago(momentAt(history, event.cause))}. Its last message, ${code(kindOf(heard))} from ${senderOf(heard)}, came ${ago(heard)}.`,
  ];
}

/** Finds where a server's last timer ended, and the change before that, which is often one of role. */
function lostTimerSteps(history: History, server: Moment): Step[] {
  if (server.timers.length > 0) return [];
  const past = pastOf(history, server.node, server);
  const moment = past.findLast(({ event, previous }) => event.type === 'start' || (previous !== null && previous.timers.length > 0));
  if (moment === undefined) return [];

  const changed = past.findLast(({ number, change }) => number <= moment.number && change.keys.length > 0);
  return [
    {
      moment,
      notes: [timersNote(moment), 'From here on, it has no timer running.'],
      cites: 'timer',
      isDanger: moment.event.type !== 'start' || isRestart(moment),
    },
    ...(changed === undefined ? [] : stepAt(changed, timersNote(changed))),
  ];
}

function requestSteps({ moments }: History, request: TracedRequest, last: Moment): Step[] {
  const attempts = acceptedAttempts(request, last);
  const applied = moments.find((moment) => actionsOf(moment, 'apply').some(({ entry }) => writesIn(entry).includes(request.value.trim())));
  return [
    ...stepAt(attempts[0] ?? request.arrivals[0], 'This request never gets a reply.'),
    ...stepAt(attempts[1]),
    ...stepAt(applied, `It applies ${code(request.command)} here, but the client gets no reply.`),
  ];
}

function lastProgressSteps(history: History, server: Moment): Step[] {
  const past = pastOf(history, server.node, server);
  const progress = past.findLast(({ applied, previous }) => applied > (previous?.applied ?? 0));
  const heard = past.findLast(isReceipt);
  const isForgotten = heard !== undefined && momentAt(history, history.moments.length).event.at - heard.event.at > SILENCE_US;
  return [
    ...stepAt(progress, 'It applies nothing after this.'),
    ...stepsAt([
      past.findLast(({ change }) => changesLog(change)),
      past.findLast(({ change }) => changesDisk(change)),
      past.findLast(isRestart),
    ]),
    ...(isForgotten ? stepAt(heard, 'This is the last message that it receives.') : []),
  ];
}

function finalNotes(running: readonly Moment[]): string[] {
  const groups = new Map<string, string[]>();
  for (const { node, applied, disk } of running) {
    const state = `${appliedText(applied)}. On disk: ${diskText(disk)}`;
    groups.set(state, [...(groups.get(state) ?? []), node]);
  }
  return [...groups].map(([state, nodes]) => `When the run ends, ${joinWithAnd(nodes)} ${nodes.length === 1 ? 'has' : 'have'} ${state}.`);
}

/** Explains a run that gets nowhere: where it last made progress, and what has kept repeating since. */

import { joinWithAnd } from '../../../base/english.ts';
import { writesIn } from '../payloads.ts';
import { changesDisk, changesLog } from './disk-change.ts';
import { endangeredEntrySteps } from './endangered.ts';
import { asRoutine, stepAt, stepsAt, type Findings, type Step } from './findings.ts';
import {
  actionsOf,
  isElection,
  isFault,
  isReceipt,
  isRestart,
  momentAt,
  pastOf,
  serversAt,
  type History,
  type Moment,
} from './history.ts';
import { appliedText, code, diskText } from './phrases.ts';
import { repeatingSteps, timersNote } from './repetition.ts';
import { acceptedAttempts, traceRequests, type TracedRequest } from './requests.ts';

const SILENCE_US = 1_000_000;

/** If the run `lacksLeader`, the grader didn't wait for replies or for followers, so a late one proves nothing. */
export function explainNoProgress(history: History, isFlood: boolean, lacksLeader: boolean): Findings {
  const { moments } = history;
  const last = momentAt(history, moments.length);
  const running = serversAt(history, last).filter(({ event }) => event.type !== 'crash');
  const [waiting] = traceRequests(history)
    .filter(({ reply }) => !lacksLeader && reply === null)
    .sort((a, b) => a.client - b.client);
  const newest = [...history.firstApplied.keys()].reduce((a, b) => Math.max(a, b), 0);
  const behind = running.find(({ applied }) => !lacksLeader && applied < newest);

  const calm = moments.findLast((moment) => isFault(moment) || moment.arrival?.action.do === 'reply')?.number ?? 0;
  const tail = moments
    .slice(isFlood ? Math.floor(moments.length / 2) : calm)
    .filter(({ node }) => history.byServer.has(node));
  const found = [
    ...endangeredEntrySteps(history, last),
    ...repeatingSteps(history, tail, behind),
    ...(running.length > 1 ? running.flatMap((server) => lostTimerSteps(history, server)) : []),
    ...(waiting === undefined || isFlood ? [] : requestSteps(history, waiting, last)),
    ...(behind === undefined ? [] : lastProgressSteps(history, behind)),
    // A program that never gets going may have printed why when it started.
    ...asRoutine(
      stepAt(history.firstApplied.get(newest)?.moment ?? moments.find((moment) => actionsOf(moment, 'log').length > 0)),
    ),
  ];

  const leader = moments.findLast(isElection);
  if (leader !== undefined && !found.some(({ moment }) => isElection(moment))) {
    found.push(...asRoutine(stepAt(leader, timersNote(leader))));
  }

  const end =
    found
      .map(({ moment }) => moment)
      .sort((a, b) => a.number - b.number)
      .at(-1) ?? last;

  const concerned = behind === undefined || waiting !== undefined ? running : [behind];
  const others = running.filter((server) => !concerned.includes(server));
  return {
    steps: [...found, { moment: end, notes: finalNotes(concerned), details: finalNotes(others) }],
    end,
    verdict: { headline: isFlood ? 'The servers handle too many events' : stallHeadline(waiting, behind) },
  };
}

function stallHeadline(waiting: TracedRequest | undefined, behind: Moment | undefined): string {
  if (waiting !== undefined) return 'A request never gets a reply';
  return behind === undefined ? 'The servers have no lasting leader' : `${behind.node} never catches up`;
}

/** Finds where a server's last timer ended, and the change before that, which is often one of role. */
function lostTimerSteps(history: History, server: Moment): Step[] {
  if (server.timers.length > 0) return [];
  const past = pastOf(history, server.node, server);
  const moment = past.findLast(
    ({ event, previous }) => event.type === 'start' || (previous !== null && previous.timers.length > 0),
  );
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
  const applied = moments.find((moment) =>
    actionsOf(moment, 'apply').some(({ entry }) => writesIn(entry).includes(request.value.trim())),
  );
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
  const isForgotten =
    heard !== undefined && momentAt(history, history.moments.length).event.at - heard.event.at > SILENCE_US;
  return [
    ...asRoutine(stepAt(progress, 'It applies nothing after this.')),
    ...asRoutine(
      stepsAt([past.findLast(({ change }) => changesLog(change)), past.findLast(({ change }) => changesDisk(change))]),
    ),
    ...stepAt(past.findLast(isRestart)),
    ...(isForgotten ? stepAt(heard, 'This is the last message that it receives.') : []),
  ];
}

function finalNotes(running: readonly Moment[]): string[] {
  const groups = new Map<string, string[]>();
  for (const { node, applied, disk } of running) {
    const state = `${appliedText(applied)}. On disk: ${diskText(disk)}`;
    groups.set(state, [...(groups.get(state) ?? []), node]);
  }
  return [...groups].map(
    ([state, nodes]) => `When the run ends, ${joinWithAnd(nodes)} ${nodes.length === 1 ? 'has' : 'have'} ${state}.`,
  );
}

/** Executes the commands of a scripted run in order. The faults end when the script does. */

import { replaceUnsentRequests, isClientIdle, resendWrites, sendRequestsTo } from './clients.ts';
import { endAllFaults, crashServer, replayMessages, setPartitions, startServer } from './faults.ts';
import { makeRuleViolation } from './invariants.ts';
import type { FaultPoint } from './plan.ts';
import { B, C, type ScriptCommand, type ScriptRole } from './script-commands.ts';
import { scheduleTask, type LogRun } from './state.ts';

/** How long a command waits for something that this protocol may never do, in milliseconds. */
const WAIT_MAX = 2500;
/** A leaderless protocol never holds an election, so the script waits only this many milliseconds for one. */
const LEADERLESS_WAIT = 50;
/**
 * A script ends early after this many events, so that it can't push a program that sends many messages over the message
 * limit.
 */
const EVENTS_MAX = 10_000;
/** A loop ends after this many rounds, because some protocols make no progress in it. */
const REPETITIONS_MAX = 120;
/** In a network without faults, more than `elections` new leaders in `ms` mean that no leader can keep its followers. */
const STABILITY_LIMIT = { ms: 4000, elections: 5 } as const;

/**
 * The requests that follow every script. They overwrite any entry that was lost, and read the state that the faults
 * left behind.
 */
const FINAL_REQUESTS = [
  { op: 'append', key: 'x' },
  { op: 'get', key: 'x' },
] as const;

/** Executes script commands until one has to wait. */
export function advanceScript(run: LogRun): void {
  const { script, plan } = run;
  script.waiting = null;
  while (script.waiting === null && !run.isCalm) {
    const cue = plan.script?.cues[script.next];
    script.next += 1;
    const move = run.lines > EVENTS_MAX ? undefined : run.search.moves?.next();
    if (move?.done === false) pause(run, move.value.ms, move.value.isOver);
    else if (cue === undefined || run.lines > EVENTS_MAX) endScript(run);
    else executeCommand(run, cue);
  }
}

/** Whether the last event, in which `node` reached `moments`, is what the script was waiting for. */
export function isAwaitedEvent({ script: { waiting } }: LogRun, node: number, moments: readonly FaultPoint[]): boolean {
  return waiting?.(node, moments) ?? false;
}

function endScript(run: LogRun): void {
  endAllFaults(run);
  if (run.search.moves === null) {
    for (const client of run.clients.list) replaceUnsentRequests(run, client, FINAL_REQUESTS);
    return;
  }
  // Search cases are numerous and have just written, so they end with reads by one client only, without waiting for
  // blocked clients.
  for (const i of run.clients.list.keys()) {
    sendRequestsTo(run, i, Math.max(0, run.leader), i === 2 ? FINAL_REQUESTS.slice(1) : []);
  }
}

function executeCommand(run: LogRun, cue: ScriptCommand): void {
  const { script, names, clients } = run;
  const serverOf = (role: ScriptRole): number => script.roles[role] ?? 0;
  const leader = Math.max(0, run.leader);
  switch (cue.do) {
    case 'cast':
      script.roles = names.map((_, role) => (leader + role) % names.length);
      return;
    case 'recast':
      if (leader === serverOf(C)) script.roles = script.roles.with(B, leader).with(C, serverOf(B));
      return;
    case 'wait':
      return pause(run, cue.ms);
    case 'until':
      return awaitFaultPoint(run, cue.moment, cue.who.map(serverOf), cue.limitMs ?? WAIT_MAX);
    case 'again':
      script.repetitions += 1;
      if (script.hasGivenUp && script.repetitions < REPETITIONS_MAX) script.next -= cue.back;
      return;
    case 'finish': {
      const areIdle = (): boolean =>
        clients.list.every((client, i) => !cue.clients.includes(i) || isClientIdle(client));
      if (areIdle()) return;
      return pause(
        run,
        cue.limitMs ?? WAIT_MAX,
        (_, moments) => areIdle() || moments.some((moment) => moment === cue.orUntil),
      );
    }
    case 'settle':
      return checkStability(run);
    case 'split':
      return setPartitions(
        run,
        cue.sides.map((side) => side.map(serverOf)),
      );
    case 'crash':
    case 'retire':
      for (const node of cue.who.map(serverOf)) crashServer(run, node, cue.do === 'crash' ? 'script' : 'forever');
      return;
    case 'restart':
      for (const node of cue.who.map(serverOf)) startServer(run, node);
      return;
    case 'favor':
      // Without leaders, timers are backoffs, and shortening them only makes proposers collide.
      script.favored = run.isLeaderless ? [] : cue.who.map(serverOf);
      return;
    case 'replay':
      return replayMessages(run, serverOf(cue.from), serverOf(cue.to), cue.count, cue.isReversed);
    case 'resend':
      return resendWrites(run, leader);
    case 'ask': {
      const ops = Array.from({ length: cue.count }, () => cue);
      return sendRequestsTo(run, cue.client, cue.at === 'leader' ? leader : serverOf(cue.at), ops);
    }
  }
}

/** Suspends the script for `ms`, or until `isOver` accepts an event. */
function pause(run: LogRun, ms: number, isOver: NonNullable<LogRun['script']['waiting']> = () => false): void {
  const { script } = run;
  const { next } = script;
  script.waiting = isOver;
  script.hasGivenUp = false;
  scheduleTask(run, run.world.now + ms * 1000, 'cue', () => {
    if (script.next !== next) return;
    script.hasGivenUp = true;
    advanceScript(run);
  });
}

function awaitFaultPoint(run: LogRun, moment: FaultPoint, servers: readonly number[], limitMs: number): void {
  let missing = servers;
  pause(run, run.isLeaderless && moment === 'lead' ? LEADERLESS_WAIT : limitMs, (node, moments) => {
    if (!moments.includes(moment)) return false;
    missing = missing.filter((each) => each !== node);
    return missing.length === 0;
  });
}

function checkStability(run: LogRun): void {
  const before = run.leads;
  pause(run, STABILITY_LIMIT.ms, () => {
    if (run.leads - before <= STABILITY_LIMIT.elections) return false;
    const text = `No leader lasts: ${run.leads - before} more were elected within ${STABILITY_LIMIT.ms / 1000} s, although there were no faults. A leader's heartbeats must keep its followers from timing out.`;
    const elections = [...run.book.epochs.values()].map(({ at }) => at);
    run.violation ??= {
      ...makeRuleViolation('liveness', text, elections.slice(-2)),
      symptom: 'no leader lasts',
      lacksLeader: true,
    };

    return true;
  });
}

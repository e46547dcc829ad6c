/**
 * Plays a script on an ensemble with real clients, so that faults occur in step with the application. Lines can wait
 * for a time or a condition while clients continue. Each action enters the run separately, so that a recording contains
 * it.
 */

import { setTimeout as pause } from 'node:timers/promises';
import { findUnresolvedRef, actionsForLine } from '../actions/line.ts';
import { assert } from '../base/assert.ts';
import { parseCondition, type Condition } from '../scenario/condition.ts';
import { DURATION_DEFAULTS } from '../scenario/defaults.ts';
import type { ScriptLine } from '../scenario/parse-scenario.ts';
import { awaitsSessions, countAttempts, findFaultAwaitingSessions } from '../simulation/conditions/first-sessions.ts';
import { awaitsShutdown } from '../simulation/conditions/shutdown.ts';
import { endsWait, mayEndWait, type WaitScope } from '../simulation/conditions/stale-beliefs.ts';
import type { LiveScript } from '../simulation/live-script.ts';
import { describeAwaitedState } from '../simulation/mismatches.ts';
import { findAppWithoutSession } from '../simulation/parse-line.ts';
import type { Gateway } from './gateway.ts';
import type { Done } from './library-types.d.ts';

interface PlayScriptOptions {
  readonly lines: readonly ScriptLine[];
  /** Aborts the script, between two lines or while one waits. */
  readonly signal?: AbortSignal | undefined;
  /** Receives the description of each effect as it happens. */
  readonly onDid?: (text: string) => void;
}

/** Longest delay that Node's timers accept. */
const TIMER_MAX_MS = 0x7fff_ffff;

/** Plays the script. Times count from now. Rejects with the signal's reason if the signal aborts it. */
export async function playScript(
  gateway: Gateway,
  live: LiveScript,
  { lines, signal, onDid }: PlayScriptOptions,
): Promise<Done> {
  const startMs = performance.now();
  const did: string[] = [];
  const missed: string[] = [];
  const say = (text: string, list = did): void => {
    list.push(text);
    onDid?.(text);
  };

  const firstFault = findFaultAwaitingSessions(lines);
  let isApplied = false;
  let isAlready = true;
  for (const line of lines) {
    await sleep(startMs + (line.at ?? 0) / 1000 - performance.now(), signal);
    if (line.verb === 'wait') await sleep(line.value / 1000, signal);
    else if (line.verb === 'until' || line.verb === 'check') {
      const withinMs = line.verb === 'check' ? 0 : (line.within ?? DURATION_DEFAULTS.untilUs) / 1000;
      for (const text of [line.value].flat()) {
        const condition = parseCondition(text);
        assert(condition !== null, 'conditions are checked');
        const scope = live.scopeFor(line.verb, condition);
        const instead = await waitForCondition(gateway, condition, scope, { withinMs, signal });
        live.bindCondition(line, condition);
        if (instead === null) say(text);
        else say(`${text}: not met${withinMs === 0 ? '' : ` within ${withinMs / 1000} s`} (${instead})`, missed);
      }
    } else {
      if (line === firstFault) await waitForSessions(gateway, signal);

      const actions = actionsForLine(gateway.ensemble, line, live.bindings, 0);
      const isReady = (): boolean => !awaitsShutdown(gateway.ensemble, actions);
      if (!isReady()) await waitForEvent(gateway, isReady, { withinMs: DURATION_DEFAULTS.untilUs / 1000, signal });
      const done = live.perform(line);
      if (done === null) say(`${line.text}: ${describeMissingTarget(gateway, live, line)}${NO_TARGET_SUFFIX}`, missed);
      if (line.verb !== 'pick') for (const text of done?.did ?? []) say(text);
      isApplied ||= done?.applied === true;
      isAlready &&= done?.already === true;
    }
  }

  return { did, missed, applied: isApplied, already: isAlready && missed.length === 0 };
}

const NO_TARGET_SUFFIX = ' right now';

/** Says which actions couldn't be performed. Unmet conditions don't count. */
export function listRefusedActions({ did, missed, applied, already }: Done): readonly string[] {
  return applied || already || missed.length > 0 ? missed.filter((text) => text.endsWith(NO_TARGET_SUFFIX)) : did;
}

function describeMissingTarget({ ensemble }: Gateway, { bindings }: LiveScript, line: ScriptLine): string {
  const unmatched = findUnresolvedRef(ensemble, line, bindings);
  const idle = unmatched === null ? findAppWithoutSession(ensemble, line) : null;
  return idle === null ? `nothing matches ${unmatched?.text ?? 'the other end'}` : `${idle} has no session`;
}

async function sleep(ms: number, signal: AbortSignal | undefined): Promise<void> {
  const options = signal === undefined ? {} : { signal };
  const endMs = performance.now() + ms;
  // A timer can fire up to a millisecond early.
  for (let left = ms; left > 0; left = endMs - performance.now()) {
    signal?.throwIfAborted();
    await pause(Math.min(left, TIMER_MAX_MS), undefined, options).catch(() => undefined); // aborted by the signal, which is checked next
  }
  signal?.throwIfAborted();
}

interface WaitOptions {
  readonly withinMs: number;
  readonly signal: AbortSignal | undefined;
}

/** Only simulated clients count, because nothing says which real ones are about to connect. */
async function waitForSessions(gateway: Gateway, signal: AbortSignal | undefined): Promise<void> {
  const attempts = countAttempts(gateway.ensemble);
  const isReady = (): boolean => !awaitsSessions(gateway.ensemble, attempts);
  if (!isReady()) await waitForEvent(gateway, isReady, { withinMs: DURATION_DEFAULTS.untilUs / 1000, signal });
}

/** Waits for a condition. Returns null as soon as it holds, or after `withinMs` a description of the actual state. */
async function waitForCondition(
  gateway: Gateway,
  condition: Condition,
  scope: WaitScope,
  options: WaitOptions,
): Promise<string | null> {
  const { ensemble } = gateway;
  const holds = (): boolean => endsWait(ensemble, condition, scope);
  const isMet =
    holds() ||
    (await waitForEvent(gateway, () => mayEndWait(ensemble.world.record, condition, scope) && holds(), options));
  return isMet ? null : describeAwaitedState(ensemble, condition, scope);
}

/** Resolves with false if `isMet` isn't true after any event in time. */
async function waitForEvent(
  gateway: Gateway,
  isMet: () => boolean,
  { withinMs, signal }: WaitOptions,
): Promise<boolean> {
  const come = new AbortController();
  const unwatch = gateway.watch(() => {
    if (isMet()) come.abort();
  });
  try {
    await sleep(withinMs, AbortSignal.any([come.signal, ...(signal === undefined ? [] : [signal])])).catch(
      () => undefined,
    );
    signal?.throwIfAborted();
    return come.signal.aborted;
  } finally {
    unwatch();
  }
}

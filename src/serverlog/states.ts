/** Follows a process through its log: its release, its settings, and the states that it goes through. */

import { voteKey } from './clock-skew.ts';
import { extractFacts, identifyCaller, isNewFact, impliedServerState, type LoggedFact } from './facts.ts';
import type { PatternMatch } from './match-patterns.ts';
import type { ServerLogEntry } from './read/entries.ts';
import { isStandalone, type StatePeriod, type LogQuote, type LogSource } from './source.ts';

const ENVIRONMENT = /^(?:Server|Client) environment:(zookeeper\.version|host\.name)=(\S+)/;
const SETTING = /^(?:Created server with )?(tickTime|syncLimit|initLimit)(?: set to)? (\d+)/;

export function recordSettings(source: LogSource, message: string, known: PatternMatch | null): void {
  const timeout = known?.values.get('timeout');
  if (timeout !== undefined) source.settings.set('timeout', Number(timeout));
  if (timeout !== undefined && known?.values.has('session') === true) {
    source.connections.push(source.last.atMs);
    source.refusals.clear();
  }

  if (known !== null) return;
  const [, name, value = ''] = ENVIRONMENT.exec(message) ?? [];
  if (name === 'host.name') source.host = value;
  else if (name !== undefined) source.release = /^\d+\.\d+\.\d+/.exec(value)?.[0] ?? null;
  const [, setting, number] = SETTING.exec(message) ?? [];
  if (setting !== undefined) source.settings.set(setting, Number(number));
}

/** How long a follower waits for its leader; null if the log doesn't say. */
export function syncLimitMs(settings: ReadonlyMap<string, number>): number | null {
  return (settings.get('tickTime') ?? 0) * (settings.get('syncLimit') ?? 0) || null;
}

/**
 * Extends the current period to this entry, or begins a new one. A killed process logs no end, so its period ends with
 * its last entry.
 */
export function recordState(source: LogSource, quote: LogQuote, known: PatternMatch | null, context: string): void {
  const { atMs, message } = quote;
  const state = known?.pattern.state ?? null;

  // A log that begins in the middle of a state may turn out to be a leader's.
  if ((source.state ?? 'leading') === 'leading' && state !== 'started') recordSilence(source, quote);
  if (source.period !== null && state !== 'started') source.period.toMs = Math.max(atMs, source.period.toMs);
  if (message.startsWith('Getting a ')) source.isSyncing = true;
  else if (state !== null || /UPTODATE|- broadcast|^Got zxid|^Established session|^Committing global/.test(message)) {
    source.isSyncing = false;
  }

  // A rotated log begins in the middle of a state, which has to be inferred from its messages.
  const before = source.state === null && known !== null ? impliedServerState(known, context) : null;
  if (before !== null && state === null) beginPeriod(source, { fromMs: source.firstMs, toMs: atMs, state: before });

  const startsAgain = state === 'started' && hasRunAlone(source);
  if (state === null || (state === source.state && !startsAgain)) return;

  if (state === 'started') recordStart(source, atMs);
  else if (state === 'stopped') source.absences.push({ fromMs: atMs, toMs: Infinity });
  else beginPeriod(source, { fromMs: atMs, toMs: atMs, state });

  if (state === 'started' || state === 'stopped') source.period = null;
  source.state = state;
}

/** Whether a standalone server has done anything since its start. It has no later state that would show that. */
function hasRunAlone(source: LogSource): boolean {
  const startMs = source.absences.at(-1)?.toMs ?? Infinity;
  const latestMs = source.facts.at(-1)?.atMs ?? -Infinity;
  return isStandalone(source) && latestMs > startMs;
}

function beginPeriod(source: LogSource, period: StatePeriod): void {
  const leader = period.state === 'following' ? source.candidate : null;
  source.candidate = null;
  source.period = { ...period, ...(leader !== null && { leader }) };
  source.state = period.state;
  source.periods.push(source.period);
  source.settledSilences = source.silences.length;
}

function recordStart({ absences, state, lines, last }: LogSource, atMs: number): void {
  const absence = absences.at(-1);
  if (state === 'stopped' && absence !== undefined) absence.toMs = atMs;
  else absences.push({ fromMs: lines > 1 ? last.atMs : -Infinity, toMs: atMs });
}

const SILENCE_MS = 2000;
/** A paused leader steps down soon after it resumes, so only the last few gaps in its log matter. */
const SILENCES_KEPT = 3;

function recordSilence({ silences, settledSilences, last }: LogSource, after: LogQuote): void {
  if (after.atMs - last.atMs < SILENCE_MS) return;
  if (silences.length - settledSilences === SILENCES_KEPT) silences.splice(settledSilences, 1);
  silences.push({ before: last, after });
}

/** A few thousand votes are enough to compare clocks. */
const VOTES_MAX = 20_000;

/** Returns the number of new facts in a matched message, after recording them and its vote. */
export function recordFacts(source: LogSource, { atMs, context }: ServerLogEntry, known: PatternMatch): number {
  const { facts, contacts, voteArrivals } = source;
  const vote = voteKey(known.values);
  if (vote !== null && voteArrivals.size < VOTES_MAX && !voteArrivals.has(vote)) voteArrivals.set(vote, atMs);

  recordCandidate(source, known);

  // Votes name their sender, which is safer than an address, because servers can share a host.
  const caller = known.values.get('caller');
  if (caller !== undefined && voteArrivals.size > 0) return 0;

  const shown = caller === undefined ? extractFacts(known, atMs) : identifyCaller(caller, atMs, contacts);
  const news = shown
    .flatMap((fact) => nameFollower(fact, source, context) ?? [])
    .filter((fact) => isNewFact(fact, contacts));
  facts.push(...news);
  return news.length;
}

/** A server follows the one that it last voted for, unless it learns of one that already leads (FastLeaderElection). */
function recordCandidate(source: LogSource, { values }: PatternMatch): void {
  const leader = values.get('leader');
  if (leader === undefined || source.state !== 'looking') return;

  if (values.get('from') === source.sid || values.get('state') === 'LEADING') source.candidate = `s${leader}`;
}

const REPLACED = '';
const HANDLER_THREAD = /LearnerHandler-\S*?\/\S+?:\d+(?!:?\d)/;

/**
 * Returns the fact, with the follower's name if it's a leader's GOODBYE. Only newer releases log that name, but the
 * thread logged it when the follower joined. Null if it's unknown, or has just been recorded.
 */
function nameFollower(fact: LoggedFact, { handlers }: LogSource, context: string): LoggedFact | null {
  if (fact.shows !== 'follower' && fact.shows !== 'dismisses') return fact;

  const thread = HANDLER_THREAD.exec(context)?.[0];
  if (thread === undefined) return fact.about === '' ? null : fact;

  if (fact.shows === 'follower') {
    // A follower that reconnects may be back before its former thread has ended.
    for (const [other, name] of handlers) if (name === fact.about) handlers.set(other, REPLACED);
    handlers.set(thread, fact.about);
    return fact;
  }

  const served = handlers.get(thread);
  handlers.delete(thread);
  const about = fact.about === '' ? served : fact.about;
  return about === undefined || served === REPLACED ? null : { ...fact, about };
}

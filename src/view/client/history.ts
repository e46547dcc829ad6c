/**
 * Builds one client's history across all its connections: its calls and their replies, the changes it missed while
 * disconnected, the sessions that took over from it, and its mistakes.
 */

import { pluralize } from '../../base/english.ts';
import { compareText } from '../../base/text.ts';
import { CLIENT_HISTORY_TEXT as WORDS } from '../../text/client-history.ts';
import { CLIENT_WARNING_TEXT } from '../../text/client-warnings.ts';
import { operationText } from '../../text/narration/operations.ts';
import { sessionHex } from '../../zookeeper/server/session-id.ts';
import { appKey, type ClientActivityLog, type ClientSource, type Expiry, type StatusLine } from './activity-log.ts';
import { findUnheardEffects, findUnreplacedZnodes } from './aftermath.ts';
import type { Moment } from './committed-changes.ts';
import { findMistakes } from './mistakes.ts';
import type { Call } from './session-record.ts';

export interface NarrationLine extends Moment {
  /** `more` counts the lines that a shortened history leaves out. */
  readonly kind: StatusLine['kind'] | 'call' | 'more' | 'expiry' | 'missed' | 'successor' | 'warning';
  readonly text: string;
  /** Further lines that explain the event. */
  readonly reasons: readonly string[];
}

/**
 * Returns the client names that a user can ask for: assigned names, simulated clients, applications, and the addresses
 * of other real clients.
 */
export function clientNames(ledger: ClientActivityLog): readonly string[] {
  return [
    ...new Set([...ledger.assignedNames.keys(), ...[...ledger.voices.values()].map(({ name, app }) => app || name)]),
  ];
}

/**
 * Returns a client's history; null if the name is unknown. A client is found by its name, address, host, session id, or
 * an ephemeral node that it created.
 */
export function clientHistory(ledger: ClientActivityLog, name: string): readonly NarrationLine[] | null {
  const { voices, sessions } = resolveClient(ledger, name);
  if (voices.size === 0) return null;

  const calls = ledger.calls.filter(({ voice }) => voices.has(voice));
  const said = ledger.said.filter(({ voice }) => voices.has(voice));
  const decided = ledger.expiries.filter(({ session }) => sessions.has(session));
  const isVoid = ({ event, session }: Expiry): boolean =>
    (ledger.sessions.get(session)?.connections.at(-1)?.from.event ?? -1) > event;
  const expiries = decided.filter((expiry) => !isVoid(expiry));
  const effects = findUnheardEffects(ledger, sessions);
  const lines: NarrationLine[] = [
    ...calls.map((call) => {
      const { event, at, operation, answer } = call;
      const text = WORDS.call(operationText(operation), answer?.describe() ?? null, (answer?.at ?? at) - at);
      return { event, at, kind: 'call' as const, text, reasons: effects.get(call) ?? [] };
    }),
    ...said.map(({ event, at, text, kind }) => ({ event, at, kind, text, reasons: [] })),
    ...expiries.map(({ event, at, text, reasons }) => ({ event, at, kind: 'expiry' as const, text, reasons })),
    ...decided
      .filter(isVoid)
      .map(({ event, at, text }) => ({ event, at, kind: 'news' as const, text, reasons: [WORDS.neverCommitted] })),
    ...missed(ledger, { calls, said, expiries, sessions }),
    ...findUnreplacedZnodes(ledger, sessions).map((line) => ({ ...line, kind: 'news' as const, reasons: [] })),
    ...successors(ledger, sessions),
    ...findMistakes(ledger, sessions).map(({ event, at, text, reasons }) => ({
      event,
      at,
      kind: 'warning' as const,
      text: CLIENT_WARNING_TEXT.line(text),
      reasons,
    })),
  ];

  return lines.sort((a, b) => a.event - b.event);
}

export function clientSessions(ledger: ClientActivityLog, name: string): ReadonlySet<string> {
  return resolveClient(ledger, name).sessions;
}

/** Returns a name under which `clientHistory` finds the session's client. */
export function clientNameOf({ voices, assignedNames }: ClientActivityLog, session: string): string {
  const { name = sessionHex(session), app = '' } =
    [...voices.values()].findLast((voice) => voice.sessions.has(session)) ?? {};
  return [...assignedNames].findLast(([, key]) => key === session || key === appKey(app))?.[0] ?? (app || name);
}

interface ClientIdentity {
  readonly voices: ReadonlySet<string>;
  readonly sessions: ReadonlySet<string>;
}

function resolveClient(
  { voices, committed: { changes }, assignedNames }: ClientActivityLog,
  name: string,
): ClientIdentity {
  const key = assignedNames.get(name);
  const made = changes.find(({ path, change }) => path === name && change === 'create-ephemeral')?.session;
  const isNamed = (voice: ClientSource): boolean =>
    voice.name === name ||
    (voice.app !== '' && (key === undefined ? voice.app === name : appKey(voice.app) === key)) ||
    voice.name.replace(/:\d+$/, '') === name ||
    [...voice.sessions].some((id) => id === made || id === key || sessionHex(id) === name);

  const found = [...voices].filter(([voiceKey, voice]) => voiceKey === key || isNamed(voice));
  const apps = new Set(found.map(([, { app }]) => app));
  const named = [...found, ...[...voices].filter(([, { app }]) => app !== '' && apps.has(app))];
  const sessions = new Set(named.flatMap(([, voice]) => [...voice.sessions]));

  // Adds the client's other connections, which share a session with the connections found by name.
  const sharing = [...voices].filter(([, voice]) => [...voice.sessions].some((id) => sessions.has(id)));
  return { voices: new Set([...named, ...sharing].map(([each]) => each)), sessions };
}

interface ClientRecords {
  readonly calls: readonly Call[];
  readonly said: readonly StatusLine[];
  readonly expiries: readonly Expiry[];
  readonly sessions: ReadonlySet<string>;
}

/**
 * Returns the changes that others made while the client was disconnected or had lost its session. Only paths that it
 * had used before count.
 */
function missed(
  { committed: { changes } }: ClientActivityLog,
  { calls, said, expiries, sessions }: ClientRecords,
): NarrationLine[] {
  const awake = [...calls, ...said.filter(({ isAwake }) => isAwake)].map(({ event }) => event).sort((a, b) => a - b);
  const ends = [...said.filter(({ isAwake }) => !isAwake), ...expiries].map(({ event }) => event);
  const gaps = new Map(
    ends.map((end) => [awake.findLast((event) => event < end) ?? 0, awake.find((event) => event > end) ?? Infinity]),
  );
  return [...gaps].flatMap(([from, to]) => {
    const known = new Set(
      calls.flatMap(({ event, operation }) => (event <= from && 'path' in operation ? [operation.path] : [])),
    );
    const seen = changes.filter(
      ({ event, path, session }) => event > from && event < to && known.has(path) && !sessions.has(session),
    );
    const paths = [...new Set(seen.map(({ path }) => path))].sort(compareText);
    return paths.map((path): NarrationLine => {
      const of = seen.filter((change) => change.path === path);
      const { event = 0, at = 0, change = 'setData' } = of.at(-1) ?? {};
      return {
        event,
        at,
        kind: 'missed',
        text: WORDS.missed(path, change, pluralize(of.length, 'change')),
        reasons: [],
      };
    });
  });
}

/**
 * Finds the sessions that succeeded the client. A successor creates the same ephemeral node again, or is next in a
 * queue of sequential nodes.
 */
function successors(ledger: ClientActivityLog, sessions: ReadonlySet<string>): NarrationLine[] {
  const { changes, ends } = ledger.committed;
  const living = new Map<string, string>();
  const left = new Set<string>();
  const lines: NarrationLine[] = [];
  const report = ({ event, at }: Moment, session: string, path: string): unknown =>
    lines.push({
      event,
      at,
      kind: 'successor',
      text: WORDS.successor(clientNameOf(ledger, session), path),
      reasons: [],
    });

  for (const step of [...changes, ...ends].sort((a, b) => a.event - b.event)) {
    if (step.change === 'session-over') {
      const own = [...living].filter(([, session]) => session === step.session).map(([path]) => path);
      for (const path of own) {
        const next = sessions.has(step.session) ? nextInLine(living, path) : null;
        if (next !== null && !sessions.has(living.get(next) ?? '')) report(step, living.get(next) ?? '', next);
        living.delete(path);
        if (sessions.has(step.session)) left.add(path);
      }
    } else if (step.change === 'delete') {
      if (sessions.has(living.get(step.path) ?? '')) left.add(step.path);
      living.delete(step.path);
    } else if (step.change === 'create-ephemeral') {
      if (left.delete(step.path) && !sessions.has(step.session)) report(step, step.session, step.path);
      living.set(step.path, step.session);
    }
  }

  return lines;
}

/** Returns the second sequential node under the same parent if `path` is the first; otherwise null. */
function nextInLine(living: ReadonlyMap<string, string>, path: string): string | null {
  const parent = path.slice(0, path.lastIndexOf('/') + 1);
  const isBeside = (other: string): boolean =>
    other.startsWith(parent) && !other.slice(parent.length).includes('/') && SEQUENCE.test(other);
  const line = [...living.keys()].filter(isBeside).sort((a, b) => compareText(a.slice(-10), b.slice(-10)));
  return line[0] === path ? (line[1] ?? null) : null;
}

const SEQUENCE = /\d{10}$/;

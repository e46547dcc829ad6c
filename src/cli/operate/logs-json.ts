/** The output of `zablab logs --json`, and its schema. */

import { z } from 'zod';
import { modeledRelease } from '../../mutations/releases.ts';
import { knownBugInRelease, type Finding } from '../../serverlog/diagnosis/finding.ts';
import {
  LENGTH_BOUNDS,
  lengthBound,
  outageMs,
  OUTAGE_ENDS,
  OUTAGE_KINDS,
  type Outage,
} from '../../serverlog/diagnosis/outages.ts';
import { adviceForEvent, shortExceptionText, type IncidentReport } from '../../serverlog/report.ts';
import { RULE_WEIGHTS } from '../../serverlog/rules/rule.ts';
import type { LogEvent, LogQuote } from '../../serverlog/source.ts';
import { bugScenarioId } from '../../text/bugs/entry.ts';

const quote = z.strictObject({
  file: z.string(),
  line: z.number(),
  at: z.string(),
  message: z.string(),
  exception: z.string().nullable(),
});

const finding = z.strictObject({
  /** Names the kind of problem, such as `disk-full`. */
  id: z.string(),
  weight: z.enum(RULE_WEIGHTS),
  title: z.string(),
  summary: z.string(),
  count: z.number(),
  evidence: z.array(z.strictObject({ server: z.string(), text: z.string(), lines: z.array(quote) })),
  steps: z.array(z.string()),
  /** A built-in scenario that shows the same failure. */
  scenario: z.string().nullable(),
  /** A known bug of the logged release that can cause this. */
  bug: z.string().nullable(),
});

const outage = z.strictObject({
  /** Data was lost or diverged, there was no leader, a server was outside the quorum, or a session ended. */
  kind: z.enum(OUTAGE_KINDS),
  /** Who was affected. Null for the whole ensemble, and for a follower that the logs don't name. */
  server: z.string().nullable(),
  from: z.string(),
  end: z.enum(OUTAGE_ENDS),
  /** How often it happened in this incident. */
  times: z.number(),
  /** Of all those times together. Null if the logs give no length. */
  durationMs: z.number().nullable(),
  /** Whether `durationMs` is the length or only a bound on it. */
  durationIs: z.enum(LENGTH_BOUNDS),
});

export const logsJson = z.strictObject({
  formatVersion: z.literal(1),
  /** Null if no root cause was found. */
  rootCause: finding.nullable(),
  /** Worst first, and so are the outages of each. The first one's cause is `rootCause`. */
  incidents: z.array(z.strictObject({ outages: z.array(outage), cause: finding.nullable() })),
  /** The other problems, most important first. */
  findings: z.array(finding),
  /** Warnings and errors that no rule knows, grouped by wording. */
  unrecognized: z.array(z.strictObject({ ...quote.shape, server: z.string(), level: z.string(), count: z.number() })),
  warnings: z.strictObject({ total: z.number(), unrecognized: z.number() }),
  files: z.array(
    z.strictObject({ name: z.string(), lines: z.number(), unreadLines: z.number(), truncated: z.boolean() }),
  ),
  /** Number of events beyond `--max-events`. */
  omittedEvents: z.number(),
  servers: z.array(
    z.strictObject({
      name: z.string(),
      files: z.array(z.string()),
      lines: z.number(),
      /** Milliseconds by which this server's clock is ahead of the first server's, as far as the logs prove it. */
      clockAheadMs: z.number(),
      /** Null if no line shows whether a server or a client wrote the log. */
      role: z.enum(['server', 'client']).nullable(),
      release: z.string().nullable(),
      /** The release whose bugs are assumed, if `release` is later than the last known one of its line. */
      modeledAs: z.string().optional(),
    }),
  ),
  /** Times at which two servers led. */
  twoLeaders: z.array(
    z.strictObject({
      old: z.string(),
      next: z.string(),
      from: z.string(),
      to: z.string(),
      /** Clients that were connected to the old leader when the new one began, as far as the logs show them. */
      clients: z.array(z.strictObject({ session: z.string(), address: z.string().nullable() })),
    }),
  ),
  events: z.array(
    z.strictObject({
      /** Time as ISO 8601, on the clock of the first server. Logs without dates begin on 1970-01-01. */
      at: z.string(),
      server: z.string(),
      level: z.string(),
      text: z.string(),
      /** The last `Caused by`, or else the exception logged with this line; null if there is none. */
      cause: z.string().nullable(),
      /** Number of repetitions of this line. */
      repeated: z.number(),
      /** Advice for the operator; null if there is none. */
      advice: z.string().nullable(),
      /** A known bug of the logged release that can cause this; null if there is none. */
      bug: z.string().nullable(),
      /** Name of the scenario that shows this bug; null if there is none. */
      scenario: z.string().nullable(),
      file: z.string(),
      line: z.number(),
    }),
  ),
});

type LogsJson = z.infer<typeof logsJson>;

/** Yields the events one by one, because a long timeline doesn't fit in one string. */
export function* streamLogReportJson(report: IncidentReport, events: readonly LogEvent[]): Generator<string> {
  const releases = new Map(report.servers.map(({ name, release }) => [name, release]));
  yield `${JSON.stringify(reportJsonWithoutEvents(report), null, 2).slice(0, -2)},\n  "events": [`;
  for (const [i, event] of events.entries()) {
    const json = JSON.stringify(eventJson(event, releases.get(event.server) ?? null), null, 2);
    yield `${i === 0 ? '' : ','}\n    ${json.replaceAll('\n', '\n    ')}`;
  }
  yield '\n  ]\n}\n';
}

function reportJsonWithoutEvents({
  rootCause,
  incidents,
  others,
  unrecognized,
  warnings,
  files,
  omitted,
  servers,
  twoLeaders,
}: IncidentReport): Omit<LogsJson, 'events'> {
  const otherCauses = incidents.flatMap(({ cause }) => (cause === null || cause.id === rootCause?.id ? [] : [cause]));
  const worstOfEachKind = otherCauses.filter((cause) => cause === otherCauses.find(({ id }) => id === cause.id));
  return {
    formatVersion: 1,
    rootCause: rootCause === null ? null : findingJson(rootCause),
    incidents: incidents.map(({ outages, cause }) => ({
      outages: outages.map(outageJson),
      cause: cause === null ? null : findingJson(cause),
    })),
    findings: [...worstOfEachKind, ...others].map(findingJson),
    unrecognized: unrecognized.map((each) => ({
      ...quoteJson(each),
      server: each.server,
      level: each.level,
      count: each.count,
    })),
    warnings,
    files: files.map(({ name, lines, unread, isTruncated }) => ({
      name,
      lines,
      unreadLines: unread,
      truncated: isTruncated,
    })),
    omittedEvents: omitted,
    servers: servers.map(({ name, files: own, lines, aheadMs, role, release }) => ({
      name,
      files: [...own],
      lines,
      clockAheadMs: aheadMs,
      role,
      release,
      ...(release !== null && modeledRelease(release) !== release && { modeledAs: modeledRelease(release) }),
    })),
    twoLeaders: twoLeaders.map(({ old, next, fromMs, toMs, clients }) => ({
      old,
      next,
      from: isoOf(fromMs),
      to: isoOf(toMs),
      clients: [...clients],
    })),
  };
}

function outageJson(measured: Outage): z.infer<typeof outage> {
  const { kind, server, fromMs, end, repeats } = measured;
  const lostMs = outageMs(measured);
  const durationMs = end === 'unknown' && lostMs === 0 ? null : lostMs;
  return {
    kind,
    server,
    from: isoOf(fromMs),
    end,
    times: repeats?.times ?? 1,
    durationMs,
    durationIs: lengthBound(measured),
  };
}

function findingJson({
  id,
  weight,
  title,
  summary,
  count,
  evidence,
  steps,
  scenario,
  bug,
}: Finding): z.infer<typeof finding> {
  const shown = evidence.map(({ server, text, quotes }) => ({ server, text, lines: quotes.map(quoteJson) }));
  return { id, weight, title, summary, count, evidence: shown, steps: [...steps], scenario, bug };
}

function quoteJson({ file, line, atMs, message, exception }: LogQuote): z.infer<typeof quote> {
  return { file, line, at: isoOf(atMs), message, exception };
}

function eventJson(event: LogEvent, release: string | null): LogsJson['events'][number] {
  const { atMs, server, level, text, repeated, match, file, line } = event;
  const bug = match === null ? null : knownBugInRelease(match.rule, release);
  const scenario = bug === null ? null : bugScenarioId({ id: bug });
  return {
    at: isoOf(atMs),
    server,
    level,
    text,
    cause: shortExceptionText(event),
    repeated,
    advice: adviceForEvent(event) || null,
    bug,
    scenario,
    file,
    line,
  };
}

function isoOf(ms: number): string {
  const date = new Date(ms);
  return (Number.isNaN(date.getTime()) ? new Date(0) : date).toISOString();
}

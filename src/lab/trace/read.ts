/** Reads a trace file, and checks its fields and the references between its events. */

import { truncateText } from '../../base/text.ts';
import { InputError } from '../../scenario/input-error.ts';
import { TRACE_FORMAT, TRACE_VERSION } from './format.ts';
import { traceSchema, type LabTrace, type TraceEvent } from './schema.ts';

const SAVE_AGAIN_HINT = 'Run `zablab lab grade` with --out to save it again.';

/** Throws an InputError that says what's wrong with the file. */
export function readTrace(text: string, file: string): LabTrace {
  const refuse = (why: string): InputError => new InputError({ file, line: 0, column: 0 }, why);
  const json = jsonOf(text);
  if (json === undefined) {
    throw refuse(`this trace isn't valid JSON, so it may have been cut short. ${SAVE_AGAIN_HINT}`);
  }

  if (typeof json !== 'object' || json === null || !('format' in json) || json.format !== TRACE_FORMAT) {
    throw refuse("this isn't a trace of lab 7. Open a .trace.json file that `zablab lab grade` saved.");
  }

  if ('formatVersion' in json && typeof json.formatVersion === 'number' && json.formatVersion > TRACE_VERSION) {
    throw refuse(
      `this trace has format version ${json.formatVersion}, but this Zablab only reads version ${TRACE_VERSION}. Upgrade Zablab.`,
    );
  }

  const { data, error } = traceSchema.safeParse(json);
  const issue = error?.issues[0];
  const problem =
    data === undefined ? `${issue?.path.join('.')}: ${truncateText(issue?.message ?? '', 160)}` : brokenReference(data);
  if (data === undefined || problem !== null) throw refuse(`this trace is damaged (${problem}). ${SAVE_AGAIN_HINT}`);
  return { ...data, events: data.events.map(withPartition), violation: withLacksLeader(data.violation) };
}

/** A trace from before 0.15.0 names a partition's side only in these sentences. */
function withPartition(event: TraceEvent): TraceEvent {
  if (event.type !== 'network' || event.partition !== undefined) return event;

  const cut = /^a partition separates (.+) from the rest$/.exec(event.text)?.[1];
  const side = cut ?? /^the partition around (.+) heals$/.exec(event.text)?.[1];
  return side === undefined ? event : { ...event, partition: { side: side.split(', '), isCut: cut !== undefined } };
}

/** A trace from before 0.15.0 says only in its text that the run had no leader. */
function withLacksLeader(violation: LabTrace['violation']): LabTrace['violation'] {
  if (violation?.rule !== 'liveness' || violation.lacksLeader !== undefined) return violation;
  return { ...violation, lacksLeader: /^(?:No leader lasts|There is no leader)/.test(violation.text) };
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function brokenReference({ servers, clients, events, violation }: LabTrace): string | null {
  const names = [...servers, ...clients];
  if (new Set(names).size < names.length) return 'two servers or clients have the same name';

  for (const [i, event] of events.entries()) {
    const problem =
      event.at < (events[i - 1]?.at ?? 0)
        ? 'is earlier than the one before it'
        : problemIn(event, i + 1, events, names);
    if (problem !== null) return `event ${i + 1} ${problem}`;
  }

  const missing = violation?.steps.find((step) => step > events.length);
  return missing === undefined ? null : `the violation refers to event ${missing}, but there are only ${events.length}`;
}

function problemIn(
  event: TraceEvent,
  number: number,
  events: readonly TraceEvent[],
  names: readonly string[],
): string | null {
  const named = [
    ...(event.type === 'network' ? event.isolated : [event.node]),
    ...event.actions.flatMap((action) => (action.do === 'send' || action.do === 'request' ? [action.to] : [])),
  ];

  const unknown = named.find((name) => !names.includes(name));
  if (unknown !== undefined) return `names "${unknown}", which isn't a server or client of the run`;

  if ('cause' in event && event.cause >= number) {
    return `is caused by event ${event.cause}, which doesn't come before it`;
  }

  if (event.type !== 'receive') return null;
  const sent = events[event.cause - 1]?.actions[event.action];
  return sent !== undefined && 'to' in sent && sent.to === event.node
    ? null
    : `receives a message that event ${event.cause} didn't send`;
}

/**
 * The trace file of a lab 7 run: one JSON object. Events are numbered from 1 in the order of the file, and times are
 * virtual microseconds. Readers ignore unknown fields, so adding one needs no new formatVersion.
 *
 * The file has neither the seed nor the plan of the run, so it can't be used to predict other hidden runs.
 */

import { z } from 'zod';
import { TRACE_FORMAT, TRACE_VERSION } from './format.ts';

const name = z.string().min(1).max(20);
const count = z.int().nonnegative();
const eventNumber = z.int().positive();
/** A JSON value from the student's program. It's never inspected, so that keys such as `__proto__` survive. */
const payload = z.unknown();

/** `lines` are the line of the program that made an action, and its callers. */
const located = z.object({ lines: z.array(z.object({ file: z.string(), line: count })).optional() });

const action = z.discriminatedUnion('do', [
  located.extend({ do: z.literal('send'), to: name, message: payload }),
  located.extend({ do: z.literal('request'), to: name, n: z.number(), command: z.string() }),
  /**
   * `command` is the request that the reply completes. It's null if the client ignores the reply because it's no longer
   * waiting for it.
   */
  located.extend({
    do: z.literal('reply'),
    to: z.string(),
    n: z.number(),
    command: z.string().nullable(),
    value: z.string().nullable(),
  }),
  located.extend({ do: z.literal('reject'), to: z.string(), n: z.number(), try: name.nullable() }),
  located.extend({ do: z.literal('persist'), values: z.array(z.tuple([z.string(), payload])) }),
  /** `after` is a range in milliseconds, or null to cancel the timer. */
  located.extend({ do: z.literal('timer'), name: z.string(), after: z.tuple([z.number(), z.number()]).nullable() }),
  located.extend({ do: z.literal('lead'), epoch: z.number().nullable() }),
  located.extend({ do: z.literal('apply'), index: count, entry: payload }),
  located.extend({ do: z.literal('snapshot'), index: count }),
  located.extend({ do: z.literal('log'), text: z.string() }),
]);

const common = {
  at: count,
  /** Actions that took effect, in order. */
  actions: z.array(action).default([]),
  /** Actions that the program printed after those, which a crash or the end of the run prevented. */
  dropped: z.array(action).default([]),
  /** The reported variables that changed in this event. */
  state: z.array(z.tuple([z.string(), payload])).default([]),
  /** Whether this is one of the events that the grader's report lists. */
  key: z.boolean().default(false),
};

const event = z.discriminatedUnion('type', [
  z.object({ ...common, type: z.literal('start'), node: name, disk: z.array(z.tuple([z.string(), payload])) }),
  /** Delivers what action number `action` (from 0) of event `cause` sent. A duplicated message is delivered twice. */
  z.object({ ...common, type: z.literal('receive'), node: name, cause: eventNumber, action: count }),
  /** `cause` is the event that set the timer. */
  z.object({ ...common, type: z.literal('timer'), node: name, name: z.string(), cause: eventNumber }),
  /** A client sends a request, or retries it. */
  z.object({ ...common, type: z.literal('call'), node: name, retry: z.boolean() }),
  z.object({ ...common, type: z.literal('crash'), node: name }),
  /**
   * The network changes. `isolated` lists the servers that are on the cut-off side of a partition from now on. `link`
   * and `partition` are what's cut or healed.
   */
  z.object({
    ...common,
    type: z.literal('network'),
    text: z.string(),
    isolated: z.array(name),
    link: z.object({ ends: z.array(name), isCut: z.boolean() }).optional(),
    partition: z.object({ side: z.array(name), isCut: z.boolean() }).optional(),
  }),
]);

export const traceSchema = z.object({
  format: z.literal(TRACE_FORMAT),
  formatVersion: z.literal(TRACE_VERSION),
  title: z.string(),
  /** Describes the size of the run and its network. */
  summary: z.string(),
  servers: z.array(name).min(1).max(20),
  clients: z.array(name).max(20),
  /**
   * The longest that a message usually takes. A message that was sent within this time of the end may still be in
   * flight.
   */
  latency: count,
  /**
   * `steps` are the events that explain the violation, in order. The last one is where it shows. `lacksLeader` is for
   * liveness.
   */
  violation: z
    .object({
      rule: z.string(),
      text: z.string(),
      lacksLeader: z.boolean().optional(),
      steps: z.array(eventNumber).min(1).max(99),
    })
    .nullable(),
  /** The files that the actions' lines refer to, each with its text. */
  sources: z.array(z.tuple([z.string(), z.string()])).optional(),
  events: z.array(event).min(1),
});

export type LabTrace = z.output<typeof traceSchema>;
export type TraceEvent = LabTrace['events'][number];
export type TraceAction = TraceEvent['actions'][number];
/** An event as it's written, when fields with a default may be left out. */
export type TraceEventInput = z.input<typeof event>;

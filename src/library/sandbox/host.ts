/**
 * The outer half of a sandboxed program's `Client`. It turns the program's calls into commands, and the world's events
 * into messages for guest/events.ts.
 */

import { assert, unreachable } from '../../base/assert.ts';
import { closestMatch } from '../../base/text.ts';
import { DEFAULT_CALL_TIMEOUT_MS, refusalFailure } from '../../programs/calls.ts';
import {
  mainFileOf,
  type CallOutcome,
  type ClientProgram,
  type ProgramAction,
  type ProgramEvent,
  type ProgramWarning,
  type SourceLine,
  type WarningCause,
  type ZooKeeperReply,
} from '../../programs/program.ts';
import { checkDurationArgument, checkWorkloadName, parseReport } from '../client/arguments.ts';
import { findRequestWarning, findWrongNumber } from '../client/mistakes.ts';
import { makeRandomSequence } from '../client/random.ts';
import { REQUESTS, ZooKeeperError, type ClientRequest } from '../client/requests.ts';
import { describeUnknownStatField, locateFieldRead } from '../client/stat-fields.ts';
import { Watchers } from '../client/watchers.ts';
import { builtInsScript } from './guest-scripts.ts';
import { findLimitBehind } from './missing-features.ts';

const TEXT_MAX = 1000;
/** Longer waits are as good as endless, and this keeps times exact. */
const WAIT_MAX_US = 1e15;

const OPERATIONS_WITH_STATS: readonly string[] = ['getData', 'exists', 'setData', 'multi'];

/** Other ZooKeeper clients' names for the same methods. */
const FAMILIAR_NAMES = new Map(
  Object.entries({ getData: 'get', setData: 'set', getChildren: 'children', ls: 'children', remove: 'delete' }),
);

interface ProgramLines {
  readonly markers: readonly SourceLine[];
  /** The line of the guest's current call or error. */
  readonly current: () => SourceLine | null;
}

export class Host {
  readonly #lines: ProgramLines;
  #warnings: ProgramWarning[] = [];
  readonly #program: ClientProgram;
  readonly #act: (action: ProgramAction) => void;
  #name = '';
  #nextId = 0;
  #random = makeRandomSequence('');
  #draws = 0;
  #requests = new Map<number, ClientRequest<unknown>>();
  #watchers = new Watchers<number>();
  #unansweredCalls = new Set<unknown>();
  #openMeasures = new Set<unknown>();
  /** The functions that the main file exports, once the guest has listed them. */
  exports: readonly string[] | null = null;

  constructor(program: ClientProgram, lines: ProgramLines, act: (action: ProgramAction) => void) {
    this.#lines = lines;
    this.#program = program;
    this.#act = act;
  }

  /** What the guest can ask for. An error becomes a TypeError in the program. */
  readonly methods: Readonly<Record<string, (...args: unknown[]) => unknown>> = {
    request: (method, ...args) => {
      const [, build] = Object.entries(REQUESTS).find(([name]) => name === method) ?? [];
      if (build === undefined) throw new TypeError('unknown request');

      const request = Reflect.apply(build, undefined, reviveBytes(args) as unknown[]) as ClientRequest<unknown>;
      const mistake = findWrongNumber(request.operation);
      if (mistake !== undefined) throw new TypeError(`${String(method)}: ${mistake}`);

      const warning = findRequestWarning(request);
      if (warning !== undefined) this.#warn('request', warning, this.#lines.current());
      this.#requests.set(this.#nextId, request);
      return this.#begin({ type: 'request', id: this.#nextId, operation: request.operation });
    },
    open: () => this.#act({ type: 'open' }),
    sleep: (ms) => this.#begin({ type: 'sleep', id: this.#nextId, us: parseWait('sleep', ms) }),
    call: (to, message, timeoutMs = DEFAULT_CALL_TIMEOUT_MS) =>
      this.#begin({
        type: 'call',
        id: this.#nextId,
        to: clip(to),
        message: checkJson(message),
        timeoutUs: parseWait('call', timeoutMs),
      }),
    answer: (id, reply) => this.#answer(id, { reply: checkJson(reply) }),
    reject: (id, code, message) => this.#answer(id, { code: clip(code), message: clip(message) }),
    refuse: (id) => this.#answer(id, refusalFailure(this.#name)),
    report: (values) => this.#act({ type: 'report', values: parseReport(values) }),
    log: (text) => this.#act({ type: 'log', text: clip(text) }),
    fail: (kind, error) => {
      const message = clip(error);
      if (kind === 'assertion') return this.#act({ type: 'fail', kind, message });
      const limit = findLimitBehind(message);
      this.#act({ type: 'fail', kind: limit === null ? 'exception' : 'limit', message: limit ?? message });
    },
    warn: (cause, error) => {
      const limit = findLimitBehind(clip(error));
      const message = limit === null ? error : `it reached a limit of Zablab's sandbox because it ${limit}`;
      return this.#warn(cause === 'measure' ? cause : 'rejection', message, this.#lines.current());
    },
    warnOfEndedWatch: (path, marker) => this.#warn('ended-watch', path, this.#lines.markers[Number(marker)] ?? null),
    unknownStatField: (field, known) => {
      const mistake = describeUnknownStatField(clip(field), listTexts(known));
      if (mistake === null) return;

      const place = this.#lines.current();
      this.#warn(
        'stat-field',
        mistake,
        place && locateFieldRead(place, this.#program.files[place.file] ?? '', clip(field)),
      );
    },
    withdraw: (id) => {
      const warning = this.#warnings[Number(id)];
      if (warning !== undefined) this.#act({ type: 'warn', warning, isWithdrawn: true });
    },
    reach: (marker) => {
      const assertion = this.#lines.markers[Number(marker)];
      if (assertion !== undefined) this.#act({ type: 'reach', assertion });
    },
    cancelSleep: (id) => this.#act({ type: 'cancel-sleep', id: Number(id) }),
    base64: (direction, text) => {
      try {
        return direction === 'encode' ? btoa(String(text)) : atob(String(text));
      } catch {
        return null; // the guest throws the standard's error
      }
    },
    builtIns: builtInsScript,
    decodeLossily: (units) => new TextDecoder('utf-8', { ignoreBOM: true }).decode(arrayOfUnits(units)),
    beginMeasure: (workload) => {
      checkWorkloadName(workload);
      this.#openMeasures.add(this.#nextId);
      return this.#begin({ type: 'begin-measure', id: this.#nextId, workload: String(workload) });
    },
    endMeasure: (id, error) => {
      if (this.#openMeasures.delete(id)) {
        this.#act({ type: 'end-measure', id: Number(id), error: error === undefined ? null : clip(error) });
      }
    },
    random: () => this.#random(this.#draws++),
    exports: (names) => void (this.exports = listTexts(names)),
    unknownMember: (name, members) => {
      const near = FAMILIAR_NAMES.get(clip(name)) ?? closestMatch(clip(name), listTexts(members));
      throw new TypeError(
        `the client has no method "${clip(name)}". ${near === null ? `It has ${listTexts(members).join(', ')}` : `Did you mean ${near}?`}`,
      );
    },
  };

  copy(): Host {
    const copy = new Host(this.#program, this.#lines, this.#act);
    copy.#warnings = this.#warnings.slice();
    copy.#name = this.#name;
    copy.#nextId = this.#nextId;
    copy.#random = this.#random;
    copy.#draws = this.#draws;
    copy.#requests = new Map(this.#requests);
    copy.#watchers = this.#watchers.copy();
    copy.#unansweredCalls = new Set(this.#unansweredCalls);
    copy.#openMeasures = new Set(this.#openMeasures);
    return copy;
  }

  toGuestEvent(event: ProgramEvent): object {
    switch (event.type) {
      case 'start': {
        const { files, entry, options } = this.#program;
        this.#name = event.name;
        this.#nextId = event.firstId;
        this.#random = makeRandomSequence(String(event.seed));
        return { type: 'start', name: event.name, main: mainFileOf(files), entry, options };
      }
      case 'reply':
        return { type: 'settle', id: event.id, ...this.#decodeReply(event.id, event.reply) };
      case 'wake':
        return { type: 'settle', id: event.id };
      case 'call-end':
        return {
          type: 'settle',
          id: event.id,
          ...('reply' in event.outcome ? { json: event.outcome.reply } : { error: event.outcome }),
        };
      case 'watch':
        return {
          type: 'watch',
          ids: this.#watchers.take(event.path, event.consumed),
          event: { type: event.event, path: event.path },
        };
      case 'connection':
        return { ...event, endedWatches: event.state === 'lost' ? this.#watchers.clear() : [] };
      case 'call':
        this.#unansweredCalls.add(event.id);
        return event;
      default:
        return unreachable(event);
    }
  }

  /** Returns the number by which the warning can be withdrawn. */
  #warn(cause: WarningCause, message: unknown, place: SourceLine | null): number {
    const warning = { cause, message: clip(message), place };
    this.#act({ type: 'warn', warning, isWithdrawn: false });
    return this.#warnings.push(warning) - 1;
  }

  #begin(action: ProgramAction): number {
    this.#act(action);
    return this.#nextId++;
  }

  #answer(id: unknown, outcome: CallOutcome): void {
    if (this.#unansweredCalls.delete(id)) this.#act({ type: 'answer', id: Number(id), outcome });
  }

  #decodeReply(id: number, reply: ZooKeeperReply): object {
    const request = this.#requests.get(id);
    assert(request !== undefined, 'a reply has a request');
    this.#requests.delete(id);
    try {
      const value = request.decode(reply);
      // `command` resolves with text, and takes no watcher.
      if (typeof value === 'string') return { json: JSON.stringify(value) };

      const isWatching = this.#watchers.add(request.operation, reply.error, id);
      const json = JSON.stringify(value, (_, each: unknown) => (each instanceof Uint8Array ? undefined : each));
      const hasStats = OPERATIONS_WITH_STATS.includes(request.operation.op);
      return {
        json,
        isWatching,
        hasStats,
        bytes: reply.result?.op === 'getData' ? (reply.result.data ?? '') : undefined,
      };
    } catch (error) {
      if (!(error instanceof ZooKeeperError)) throw error;
      return { error: { message: error.message, code: error.code, path: error.path } };
    }
  }
}

function clip(value: unknown): string {
  const text = String(value);
  return text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX)}…` : text;
}

function listTexts(values: unknown): string[] {
  return Array.isArray(values) ? values.map(clip) : [];
}

/**
 * Bytes cross the boundary as a string with one character each, because an array would cost the program a step per
 * byte.
 */
export function arrayOfUnits(units: unknown): Uint8Array {
  const text = String(units);
  return new Uint8Array(text.length).map((_, i) => text.charCodeAt(i));
}

function reviveBytes(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(reviveBytes);
  if (typeof value !== 'object' || value === null) return value;
  if ('$bytes' in value) return arrayOfUnits(value.$bytes);

  // The library takes anything with a length as bytes, so a huge length would keep the host busy.
  if ('length' in value) throw new TypeError("a znode's data must be a string or a Uint8Array, but got an object");
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, reviveBytes(each)]));
}

function checkJson(json: unknown): string {
  if (json !== '') JSON.parse(String(json));
  return String(json);
}

function parseWait(what: string, ms: unknown): number {
  checkDurationArgument(what, ms);
  return Math.min(Math.max(1, Math.round(Number(ms) * 1000)), WAIT_MAX_US);
}

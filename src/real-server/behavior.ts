/**
 * Records a run's behavior as text that another run can be compared with. It leaves out what no two runs share: times,
 * zxids, ports, and addresses. A session appears as its client's name.
 */

import { notesOf } from '../actions/note.ts';
import { utf8OfBytes, type Bytes } from '../base/bytes.ts';
import { compareText } from '../base/text.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { makeNameLookup } from '../ensemble/names.ts';
import { serverView } from '../ensemble/views.ts';
import { parseCondition } from '../scenario/condition.ts';
import { parseThreshold } from '../scenario/workloads/measurement-names.ts';
import type { RunResult } from '../simulation/result.ts';
import { permissionsText } from '../zookeeper/client/zkcli-acl.ts';
import { formatOperation, isClientOperation } from '../zookeeper/client/zkcli-print.ts';
import { NO_SESSION, type ErrorCode, type Result } from '../zookeeper/server/protocol.ts';
import { CONFIG_NODE, dumpTree } from '../zookeeper/server/tree/data-tree.ts';
import type { ComparedZnode, FinalTree } from './final-tree.ts';
import { firstViolationOf } from './verdict.ts';

export interface Observation {
  readonly kind: 'reply' | 'event' | 'expectation' | 'znode';
  /** Identifies the observation across runs, such as "alice's reply 2". */
  readonly subject: string;
  readonly value: string;
  /** Infinity for the end of the run. */
  readonly event: number;
  /** The server that replied, or that has the znode. */
  readonly server: string | null;
  /** Set for a reply. */
  readonly error?: ErrorCode;
}

export interface Behavior {
  /** By subject, in the order of the run. */
  readonly observations: ReadonlyMap<string, Observation>;
  /** The servers whose final trees are known. */
  readonly trees: readonly string[];
  /** False if it ends at a violation, after which anything may happen. */
  readonly isWhole: boolean;
}

/** Expected replies with an address, a time, or a session ID. The rest of such a reply is still compared. */
const EXPECTS_UNSHARED_VALUE = / returns .*\b(ip: |server\.\d+=|(ctime|mtime|ephemeralOwner) ?=)/s;

export class BehaviorRecorder {
  readonly #observations: Observation[] = [];
  readonly #counts = new Map<string, number>();
  readonly #owners = new Map<string, string>();
  /**
   * A recipe names its znode after its client and its call. A call's number is an event's, so each client's calls are
   * counted from 1 instead.
   */
  readonly #calls = new Map<RegExp, string>();
  readonly #renumber = (text: string): string =>
    [...this.#calls].reduce((all, [name, counted]) => all.replaceAll(name, counted), text);

  observe(ensemble: Ensemble): void {
    const { record, events: event } = ensemble.world;
    const nameOf = (node: number): string => makeNameLookup(ensemble).node(node);
    const next = (noun: string): string => {
      const series = `${nameOf(record.node)}'s ${noun}`;
      return `${series} ${this.#count(series)}`;
    };
    for (const note of notesOf(record)) {
      if (note.type === 'client-session') this.#owners.set(note.session, nameOf(record.node));
      if (note.type === 'client-sequence') {
        const client = nameOf(record.node);
        this.#calls.set(new RegExp(`${client}-${note.call}\\b`, 'g'), `${client}-#${this.#count(client)}`);
      }

      if (note.type === 'client-event') {
        this.#add({
          kind: 'event',
          subject: next('watch event'),
          value: `${note.event} ${note.path}`,
          event,
          server: null,
        });
      }

      if (note.type !== 'client-returned') continue;
      const { operation, error, result } = note;
      const request = isClientOperation(operation) ? formatOperation(operation) : operation.op;
      const showsPorts = request.includes(CONFIG_NODE) || ('path' in operation && operation.path === CONFIG_NODE);
      const value = `${request} → ${this.#describeReply(error, showsPorts ? null : result)}`;
      const server = note.server === null || error === 'CONNECTIONLOSS' ? null : nameOf(note.server);
      this.#add({ kind: 'reply', subject: next('reply'), value, event, server, error });
    }
  }

  /** `realTrees` replaces the trees that Zablab only mirrors. */
  finish(
    ensemble: Ensemble,
    result: RunResult,
    realTrees: ReadonlyMap<string, FinalTree | null> = new Map(),
  ): Behavior {
    const violation = firstViolationOf(result);
    if (violation !== null) {
      return {
        observations: bySubject(this.#observations.filter(({ event }) => event < violation.event)),
        trees: [],
        isWhole: false,
      };
    }

    const trees: string[] = [];
    for (const { name, node, refs } of ensemble.servers) {
      const tree = realTrees.has(name) ? (realTrees.get(name) ?? null) : dumpTree(ensemble.world.parts, refs);
      if (tree === null || serverView(ensemble, node).power !== 'up') continue;
      trees.push(name);
      this.#addTree(name, tree);
    }

    for (const { text, ok } of result.expectations) {
      if (!isVisibleFromOutside(text) || EXPECTS_UNSHARED_VALUE.test(text)) continue;
      const count = this.#count(text);
      const subject = count === 1 ? `"${text}"` : `"${text}" (number ${count})`;
      this.#add({ kind: 'expectation', subject, value: ok ? 'met' : 'not met', event: Infinity, server: null });
    }

    return { observations: bySubject(this.#observations), trees, isWhole: true };
  }

  #add(observation: Observation): void {
    this.#observations.push({
      ...observation,
      subject: this.#renumber(observation.subject),
      value: this.#renumber(observation.value),
    });
  }

  #addTree(server: string, tree: FinalTree): void {
    for (const { path, node } of tree.toSorted((a, b) => compareText(a.path, b.path))) {
      if (path === CONFIG_NODE) continue;
      const value = `${quoteData(node.data)} (${this.#describeStat(node)})`;
      this.#add({ kind: 'znode', subject: `${path} in ${server}'s final tree`, value, event: Infinity, server });
    }
  }

  #count(series: string): number {
    const count = (this.#counts.get(series) ?? 0) + 1;
    this.#counts.set(series, count);
    return count;
  }

  #describeReply(error: ErrorCode, result: Result | null): string {
    if (result !== null && 'results' in result) {
      return result.results.map((part) => this.#describeReply(part.error, part.result)).join('; ');
    }

    if (error !== 'OK' || result === null) return error;
    // The model keeps a Stat for these two, but it never goes on the wire.
    const stat = 'stat' in result && result.op !== 'create' && result.op !== 'getChildren' ? result.stat : null;
    if (stat === null) return describeContent(result, this.#renumber);
    return `${describeContent(result, this.#renumber)} (${this.#describeStat(stat)}, dataLength ${stat.dataLength}, numChildren ${stat.numChildren})`;
  }

  #describeStat({ version, cversion, aversion, ephemeralOwner }: Omit<ComparedZnode, 'data'>): string {
    const owner = ephemeralOwner === NO_SESSION ? '' : `, owner ${this.#owners.get(ephemeralOwner) ?? ephemeralOwner}`;
    return `version ${version}, cversion ${cversion}, aversion ${aversion}${owner}`;
  }
}

function describeContent(result: Result, renumber: (name: string) => string): string {
  const list = (items: readonly string[]): string => `[${items.map(renumber).toSorted(compareText).join(', ')}]`;
  if ('data' in result) return quoteData(result.data);
  if ('children' in result) return list(result.children);
  if ('ephemerals' in result) return list(result.ephemerals);

  if ('acl' in result) {
    return list(result.acl.map(({ scheme, id, perms }) => `${scheme}:${id}:${permissionsText(perms)}`));
  }

  if ('clientInfo' in result) {
    return list(result.clientInfo.map(({ scheme, user }) => (scheme === 'ip' ? scheme : `${scheme}:${user}`)));
  }

  if ('totalNumber' in result) return String(result.totalNumber);
  return 'path' in result ? String(result.path) : 'OK';
}

function quoteData(data: Bytes | null): string {
  return JSON.stringify(data === null ? null : utf8OfBytes(data));
}

function bySubject(observations: readonly Observation[]): Map<string, Observation> {
  return new Map(observations.map((each) => [each.subject, each]));
}

/**
 * A real server reveals only some of a trace's records and none of its metrics, and its timings are the debugger's.
 * Invariants are compared separately.
 */
function isVisibleFromOutside(expectation: string): boolean {
  const condition = expectation.replace(/^(until|check): /, '');
  if (/^(trace:|order:|holds |violates |I-[A-Z]+\b)/.test(condition) || parseThreshold(condition) !== null) {
    return false;
  }
  return parseCondition(condition.replace(/^not /, ''))?.is !== 'metric';
}

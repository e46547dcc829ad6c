/**
 * Sorts the programs' calls by the item that they work on, such as a job or a payment. An item is a name that programs
 * make up and pass around: in a message, in a new znode's data, or as its name. Nothing here knows a particular
 * application.
 */

import { utf8OfBytes } from '../../base/bytes.ts';
import { groupByKey } from '../../view/logs/collapse.ts';
import type { Operation } from '../../zookeeper/server/protocol.ts';
import { isListing } from './data-flow.ts';
import { unique, type ViolationEvidence } from './evidence.ts';
import { latestNote, notesOfType } from './history.ts';
import { jsonFields, listProgramCalls, pathsOf, siteOf, writeOf, type ProgramCall } from './program-calls.ts';

export interface Item {
  readonly name: string;
  /** Its name, and those of the znodes that stand for it. */
  readonly aliases: readonly string[];
  readonly calls: readonly [ProgramCall, ...ProgramCall[]];
  /** The calls that don't name it, but follow one that does. */
  readonly implied: ReadonlySet<ProgramCall>;
}

const CALLS_MAX = 5000;
const UPDATES_MAX = 3;
const NAME_LENGTH_MAX = 60;

/** Returns the items in the order in which they first appear. */
export function listItems(evidence: ViolationEvidence): Item[] {
  const calls = listProgramCalls(evidence).slice(-CALLS_MAX);
  const names = findItemNames(evidence, calls);
  const current = new Map<string, { readonly name: string; readonly sites: Set<string> }>();
  const started = new Set<string>();

  // What a process does before its first item leads up to an item, so the next time, it doesn't belong to the last one.
  const preparations = new Set<string>();

  const sorted = calls.flatMap((call) => {
    const process = `${call.node} ${latestNote(evidence.history, 'node-down', call.node, call.sent.event)?.event}`;
    const [name, other] = unique(mentionsOf(call).flatMap((word) => names.get(word) ?? []));
    if (name !== undefined && other === undefined) {
      started.add(process);
      current.set(process, { name, sites: new Set() });
      return { call, name, isImplied: false };
    }

    const shape = `${process} ${siteOf(call)} ${call.kind === 'peer' ? call.peer : pathsOf(call.operation).join()}`;
    if (!started.has(process)) preparations.add(shape);
    const seeksWork = preparations.has(shape) || (call.kind === 'request' && isListing(call.operation));

    // A process has moved on once it looks for work, or repeats a write that had succeeded.
    const work = current.get(process);
    if (work === undefined || work.sites.has(siteOf(call)) || seeksWork) {
      current.delete(process);
      return [];
    }

    if (call.error === null && (call.kind === 'peer' || call.write !== undefined)) work.sites.add(siteOf(call));
    return { call, name: work.name, isImplied: true };
  });

  const aliases = new Map(
    groupByKey([...names], ([, name]) => name).map((group) => [group[0][1], group.map(([alias]) => alias)]),
  );
  return groupByKey(sorted, ({ name }) => name).map(([first, ...later]) => ({
    name: first.name,
    aliases: aliases.get(first.name) ?? [],
    calls: [first.call, ...later.map(({ call }) => call)],
    implied: new Set(later.flatMap(({ call, isImplied }) => (isImplied ? call : []))),
  }));
}

/** Maps each word that identifies an item to the item's first name. */
function findItemNames({ ensemble, history }: ViolationEvidence, calls: readonly ProgramCall[]): Map<string, string> {
  const sessions = notesOfType(history, 'client-session').map(({ note }) => note.session);
  const isProcess = (word: string): boolean =>
    ensemble.clients.some(({ name }) => name === word) || sessions.some((id) => word.endsWith(id));

  const uses = calls.flatMap((call) =>
    coinedBy(call).flatMap((words, i) => words.map((word, j) => ({ word, slot: `${siteOf(call)} ${i} ${j}` }))),
  );
  const varying = groupByKey(uses, ({ slot }) => slot).flatMap((group) => {
    const words = unique(group.map(({ word }) => word));
    return words.length > 1 && 2 * words.length > group.length ? words : words.filter((word) => /\d/.test(word));
  });

  const fixtures = listFixtures(calls);
  const distinctive = new Set(
    varying.filter((word) => word.length <= NAME_LENGTH_MAX && !isProcess(word) && !fixtures.has(word)),
  );

  const names = new Map<string, string>();
  for (const words of calls.flatMap(coinedBy)) {
    const own = words.filter((word) => distinctive.has(word));
    const [first] = own;
    if (first === undefined) continue;

    // Other fields, such as an account, may be shared between items. A znode's own name comes last.
    const name = names.get(first) ?? partsOf(first).flatMap((part) => names.get(part) ?? [])[0] ?? first;
    for (const word of [first, ...own.filter((each) => /\d{10}$/.test(each) || partsOf(each).includes(name))]) {
      if (!names.has(word)) names.set(word, name);
    }
  }

  return names;
}

/** The names of the znodes that all work shares: folders, and those that are set again and again, such as accounts. */
function listFixtures(calls: readonly ProgramCall[]): Set<string> {
  const changes = calls.flatMap((call) => writeOf(call)?.changes ?? []);
  const folders = changes.flatMap(({ path }) => path.split('/').slice(0, -1)).filter((name) => !/\d/.test(name));
  const updates = groupByKey(
    changes.filter(({ kind }) => kind === 'set'),
    ({ path }) => path,
  );

  const shared = updates.filter(
    (group) => (group.length > UPDATES_MAX && !isRecord(calls, group[0].path)) || !/\d/.test(group[0].path),
  );
  return new Set(['', ...folders, ...shared.flatMap(([{ path }]) => path.split('/').slice(-1))]);
}

/**
 * Whether a znode was created for a name that a message had introduced. It's that item's own, however often its state
 * changes.
 */
function isRecord(calls: readonly ProgramCall[], path: string): boolean {
  const creation = calls.findIndex((call) =>
    writeOf(call)?.changes.some((change) => change.kind === 'create' && change.path === path),
  );
  return calls.some(
    (call, i) => i < creation && call.kind === 'peer' && valuesIn(call.message)[0] === path.split('/').at(-1),
  );
}

/** The words with which a call may introduce items: a list for its message, or for each znode that it creates. */
function coinedBy(call: ProgramCall): string[][] {
  if (call.kind === 'peer') return [valuesIn(call.message)];

  return operationsOf(call.operation).flatMap((part) => {
    if (!('acl' in part && 'mode' in part)) return [];
    if (!part.mode.includes('SEQUENTIAL')) return [[...part.path.split('/').slice(-1), ...dataOf(part)]];
    const created = call.write?.changes.find(({ kind, path }) => kind === 'create' && path.startsWith(part.path));
    return [[...dataOf(part), ...(created?.path.split('/').slice(-1) ?? [])]];
  });
}

function mentionsOf(call: ProgramCall): string[] {
  if (call.kind === 'peer') return valuesIn(call.message);

  const paths = [...pathsOf(call.operation), ...(call.write?.changes.map(({ path }) => path) ?? [])];
  const result = call.reply?.note.result;
  const read =
    result?.op === 'getData' && result.data !== null
      ? [utf8OfBytes(result.data)].filter((text) => /\D/.test(text))
      : [];

  const data = [...operationsOf(call.operation).flatMap(dataOf), ...read];
  // A list of names is about the one that was added last.
  const newest = data.flatMap((text) => text.match(/[^\s,;]+/g)?.slice(-1) ?? []);
  return [...paths.flatMap((path) => path.split('/')), ...data, ...newest];
}

function operationsOf(operation: Operation): readonly Operation[] {
  return 'ops' in operation ? operation.ops : [operation];
}

/** A number in a znode is an amount more often than a name. */
function dataOf(operation: Operation): string[] {
  const text = 'data' in operation && 'path' in operation && operation.data !== null ? utf8OfBytes(operation.data) : '';
  if (/^[[{"]/.test(text)) return valuesIn(text);
  return /^[-\d.]*$/.test(text) ? [] : [text];
}

/** The IDs in some JSON, and then its other strings. */
function valuesIn(json: string): string[] {
  const fields = jsonFields(json);
  const ids = fields.filter(({ key }) => /^id$|Id$|_id$/.test(key));
  return unique([...ids, ...fields.filter(({ value }) => value.startsWith('"'))]).map(({ value }) =>
    value.replaceAll(/^"|"$/g, ''),
  );
}

/** Returns what's left of a word without a prefix or a suffix, such as job-3 of done-job-3. */
function partsOf(word: string): string[] {
  return [...word.matchAll(/[-_.:]/g)].flatMap(({ index }) => [word.slice(0, index), word.slice(index + 1)]);
}

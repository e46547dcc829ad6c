/**
 * Decides which item a failure is about: the one that the check names, or that changed what it read more or less often
 * than the others.
 */

import { groupByKey } from '../../view/logs/collapse.ts';
import { affects, traceData } from './data-flow.ts';
import type { ViolationEvidence } from './evidence.ts';
import type { FailedCheck } from './failed-check.ts';
import type { FaultHit } from './fault-hits.ts';
import type { Item } from './items.ts';
import { isAction, listProgramCalls, pathsOf, siteOf, writeOf, type ProgramCall } from './program-calls.ts';

export interface HarmedItem extends Item {
  readonly hits: readonly FaultHit[];
  /** Its calls that changed what the check read. */
  readonly effects: readonly ProgramCall[];
  /** For an item with too few effects, the first call that an unharmed one got and it didn't. */
  readonly missing?: ProgramCall | undefined;
}

/** Returns null unless the evidence singles one out. */
export function findHarmedItem(
  evidence: ViolationEvidence,
  check: FailedCheck,
  all: readonly Item[],
  hits: readonly FaultHit[],
): HarmedItem | null {
  const items = all.map((item): HarmedItem => ({
    ...item,
    hits: hits.filter(({ call }) => item.calls.includes(call)),
    effects: item.calls.filter((call) => isEffect(call, check)),
  }));

  // An error that escapes is about its own call, whatever else is unfinished.
  const last = check.inputs.at(-1);
  if (evidence.violation.kind === 'exception') {
    return items.find(({ calls, implied }) => last !== undefined && calls.includes(last) && !implied.has(last)) ?? null;
  }

  // A number in a message may be anything.
  const words = new Set(check.message.match(/[\w-]+/g)?.filter((word) => /\D/.test(word)));
  const named = items.filter(({ aliases }) => aliases.some((alias) => words.has(alias)));
  const deviant = findDeviant(evidence, check, items);
  if (named.length === 0 || named.some(({ name }) => name === deviant?.name)) return deviant;
  return onlyOne(named);
}

function findDeviant(evidence: ViolationEvidence, check: FailedCheck, all: readonly HarmedItem[]): HarmedItem | null {
  // A znode that comes and goes twice may leave no trace, but a total keeps every update.
  const hasUpdates = all.some(({ effects }) => effects.some(isUpdate)) || readsUntouchedValue(check);
  const countOf = ({ effects }: HarmedItem): number => effects.filter((call) => !hasUpdates || isUpdate(call)).length;
  const origins = new Set(all.filter((item) => countOf(item) > 0).map(({ calls }) => siteOf(calls[0])));
  const items = all.filter(({ calls }) => origins.size === 0 || origins.has(siteOf(calls[0])));

  const isPending = makePendingTest(evidence, check);
  const isHit = ({ hits }: HarmedItem): boolean => hits.length > 0;
  const hasRepeat = ({ effects }: HarmedItem): boolean => new Set(effects.map(siteOf)).size < effects.length;
  const done = items.filter((item) => countOf(item) > 0 && !isHit(item));
  const groups = groupByKey(done, (item) => String(countOf(item)));
  const model = groups.sort((a, b) => b.length - a.length || countOf(a[0]) - countOf(b[0]))[0]?.[0];
  const usual = model === undefined ? 1 : countOf(model);

  const excessive = items.filter(
    (item) => countOf(item) > usual && (hasRepeat(item) || (hasUpdates && model !== undefined && isHit(item))),
  );
  const repeated = excessive.findLast(isHit) ?? (model === undefined ? null : onlyOne(excessive));
  if (repeated !== null) return repeated;

  // An item that's still on its way lacks effects too, which is only wrong once time is up.
  const short = items.filter(
    (item) => countOf(item) < usual || (check.isLate && isPending(item) && (!hasUpdates || isHit(item))),
  );
  const gone = short.filter((item) => !isPending(item));
  const dropped = gone.filter(({ effects, calls }) => effects.length > 0 || calls.some(isFailedWrite));
  const overdue = short.filter(isPending);
  const lost = check.isLate
    ? (overdue.find(isHit) ?? overdue[0] ?? (model && (gone.find(isHit) ?? onlyOne(gone))))
    : (dropped.findLast(isHit) ?? (model && gone.findLast(isHit)) ?? dropped[0]);
  if (lost === undefined || lost === null) return null;

  const missing = model?.effects.find((call) => !lost.calls.some((own) => siteOf(own) === siteOf(call)));
  return missing === undefined || mayHaveReached(evidence, all, lost, missing) ? lost : { ...lost, missing };
}

/** Whether such a call was made since the item appeared, and nothing says that it was for another one. */
function mayHaveReached(
  evidence: ViolationEvidence,
  all: readonly Item[],
  { calls }: Item,
  missing: ProgramCall,
): boolean {
  const assigned = new Set(all.flatMap((item) => item.calls));
  return listProgramCalls(evidence).some(
    (call) => call.sent.event > calls[0].sent.event && siteOf(call) === siteOf(missing) && !assigned.has(call),
  );
}

function isEffect(call: ProgramCall, { reads, peers, inputs }: FailedCheck): boolean {
  if (call.kind === 'peer') {
    return call.isReceived && peers.includes(call.peer) && !inputs.some((input) => siteOf(input) === siteOf(call));
  }
  const { write } = call;
  return write !== undefined && reads.some((read) => affects(write, read));
}

/** If every item so far was lost, the total that they should have changed is still at its first version. */
function readsUntouchedValue({ inputs }: FailedCheck): boolean {
  const last = inputs.at(-1);
  const result = last?.kind === 'request' ? last.reply?.note.result : null;
  return (
    result?.op === 'getData' &&
    result.stat.version === 0 &&
    last?.kind === 'request' &&
    !/\d/.test(pathsOf(last.operation).join())
  );
}

function isFailedWrite(call: ProgramCall): boolean {
  return call.kind === 'request' && isAction(call) && call.write === undefined;
}

export function isUpdate(call: ProgramCall): boolean {
  return call.kind === 'peer' || call.write?.changes.some(({ kind }) => kind === 'set') === true;
}

/**
 * An item is pending while a znode that it created still shows in what the check read, or while a call is taking it to
 * the checked process.
 */
function makePendingTest(
  evidence: ViolationEvidence,
  { reads, peers, isLate }: FailedCheck,
): (item: HarmedItem) => boolean {
  const latest = new Map(
    traceData(evidence).writes.flatMap(({ changes }) => changes.map(({ path, kind }) => [path, kind])),
  );
  const isInFlight = (call: ProgramCall): boolean =>
    call.kind === 'peer' && peers.includes(call.peer) && !call.isReceived && call.end === null;

  return ({ effects, calls }) => {
    if (!isLate && calls.some(isInFlight)) return true;

    const changes = effects.flatMap((call) => writeOf(call)?.changes ?? []);
    const left = changes.filter(({ kind, path }) => kind === 'create' && latest.get(path) !== 'delete');
    return reads.some((read) => affects({ changes: left }, read));
  };
}

function onlyOne<T>(items: readonly T[]): T | null {
  return items.length === 1 ? (items[0] ?? null) : null;
}

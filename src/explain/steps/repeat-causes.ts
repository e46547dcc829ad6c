/**
 * Finds the calls that let an item's work be done twice: a check that passed, or a write that erased the record of the
 * first time.
 */

import { isEphemeralCreation } from '../../ensemble/txn-view.ts';
import { groupByKey } from '../../view/logs/collapse.ts';
import { affects } from './data-flow.ts';
import { unique, type ViolationEvidence } from './evidence.ts';
import { isUpdate, type HarmedItem } from './harmed-item.ts';
import {
  callsUpTo,
  isAction,
  listProgramCalls,
  siteOf,
  writeOf,
  type ProgramCall,
  type RequestCall,
} from './program-calls.ts';

/** Returns the causes of each repeat, since the mistake may be in any stage of the work. They needn't name the item. */
export function listRepeatCauses(evidence: ViolationEvidence, item: HarmedItem): ProgramCall[] {
  const causes = listRepeats(item).flatMap((repeat) => {
    const guard = findGuard(evidence, item, repeat);
    const erasures = [repeat, guard].map((call) => call && findErasure(evidence, item, call));
    return [guard, ...erasures];
  });
  return unique(causes.filter((call) => call !== undefined));
}

/** Returns each line's second write. A total keeps a repeated update, while later repeats may only clean up. */
function listRepeats({ effects }: HarmedItem): RequestCall[] {
  const seconds = groupByKey(effects, siteOf).flatMap((group) => group.slice(1, 2));
  const end = seconds.findLast(isUpdate)?.sent.event ?? Infinity;
  return seconds.filter((call) => call.kind === 'request').filter(({ sent }) => sent.event <= end);
}

/** Returns the process's last request about the item before a repeat, if it could have found that the work was done. */
function findGuard(evidence: ViolationEvidence, item: HarmedItem, repeat: RequestCall): RequestCall | undefined {
  const { node, sent, write } = repeat;
  const changes = write?.changes.filter(({ kind }) => kind !== 'create') ?? [];
  const isOwnWork = ({ operation }: RequestCall): boolean => affects({ changes }, operation);
  const readsRecord = (call: RequestCall): boolean =>
    !isOwnWork(call) && item.calls.some((each) => affects({ changes: writeOf(each)?.changes ?? [] }, call.operation));
  const isAboutItem = (call: RequestCall): boolean =>
    (item.calls.includes(call) && (isAction(call) || !item.implied.has(call))) ||
    (!isAction(call) && readsRecord(call));

  const last = callsUpTo(evidence, node, sent.event)
    .filter((call) => call.kind === 'request')
    .findLast((call) => call.end !== null && call.end.event <= sent.event && isAboutItem(call));
  // A read of what the repeat sets or deletes only fetched the work.
  if (last === undefined || isOwnWork(last)) return undefined;
  return !isAction(last) || listLastingCreations(last).length > 0 ? last : undefined;
}

/** Returns the latest call that deleted or overwrote one of the item's znodes, which `call` would otherwise have found. */
function findErasure(evidence: ViolationEvidence, item: HarmedItem, call: RequestCall): ProgramCall | undefined {
  const seen = call.write === undefined ? (call.reply?.note.zxid ?? -1) : call.write.zxid - 1;
  const created = listLastingCreations(call);
  const writes = item.calls.flatMap((each) => writeOf(each) ?? []);

  return listProgramCalls(evidence).findLast((each) => {
    const write = writeOf(each);
    if (write === undefined || write.zxid > seen) return false;

    const recorded = writes
      .filter(({ zxid }) => zxid < write.zxid)
      .flatMap(({ changes }) => changes.map(({ path }) => path));
    const changes = write.changes.filter(({ kind, path }) => kind !== 'create' && recorded.includes(path));
    return isAction(call) ? changes.some(({ path }) => created.includes(path)) : affects({ changes }, call.operation);
  });
}

/** An ephemeral znode is a claim rather than a record, so it's meant to come and go. */
function listLastingCreations({ write }: RequestCall): string[] {
  const creations = write?.changes.filter((change) => change.kind === 'create' && !isEphemeralCreation(change)) ?? [];
  return creations.map(({ path }) => path);
}

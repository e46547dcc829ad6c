/** Says why a leader chose DIFF, TRUNC, or SNAP, and what came of it. */
import { joinWithAnd, pluralize } from '../../src/base/english.ts';
import { shortenMiddle } from '../../src/base/text.ts';
import { counterOf, zxidText, type Zxid } from '../../src/base/zxid.ts';
import type { LogReport, Sync, SyncEnd } from '../../src/view/live/syncs.ts';

const PATH_LENGTH_MAX = 20;

export function logReportText({ leader, learner, lastZxid }: LogReport): string {
  const tells = `${learner} tells its leader, ${leader}, that`;
  if (lastZxid <= 0) return `${tells} its log is empty.`;
  // The start of an epoch is no transaction.
  return `${tells} ${counterOf(lastZxid) === 0 ? 'it’s at zxid' : 'its log ends at'} ${zxidText(lastZxid)}.`;
}

export const upToDateText = ({ leader, learner }: Sync): string =>
  `${leader} tells ${learner} that it may serve clients (UPTODATE).`;

export function syncChoiceText(sync: Sync): string {
  const { leader, learner, mode, releaseMode, reason, lastZxid, proposals, outstanding } = sync;
  if (outstanding > 0 && (reason === 'equal' || reason === 'behind')) {
    const missing = proposals === 0 ? 'nothing committed' : pluralize(proposals, 'transaction');
    const pending = pluralize(outstanding, 'uncommitted proposal');
    return `${learner} is missing ${missing}, ${proposals === 0 ? 'but' : 'and'} ${leader}’s DIFF ${proposals === 0 ? 'brings' : 'also brings'} ${pending}.`;
  }

  const snap = `so ${leader} sends a full snapshot (SNAP).`;
  const extra = `${learner}’s log ends at ${zxidText(lastZxid)}, which ${leader} hasn’t committed`;
  return {
    equal: `${learner} is missing nothing, so ${leader} sends an empty DIFF.`,
    behind: `${learner} is missing ${pluralize(proposals, 'transaction')}, so ${leader} sends ${proposals === 1 ? 'it' : 'them'} in a DIFF.`,
    extra: `${extra}, so ${leader} tells it to truncate (TRUNC).`,
    diverged: `${learner} has ${zxidText(lastZxid)}, but ${leader} doesn’t. TRUNC can’t cross epochs, ${snap}`,
    unsafe: `Releases send ${releaseMode} here, but that can be unsafe, so ${leader} sends ${learner} a full snapshot (SNAP).`,
    'too-old': lastZxid <= 0 ? `${learner} has no data, ${snap}` : `${learner} is too far behind for a DIFF, ${snap}`,
    forced: `forceSnapshotSync is set, so ${leader} sends ${learner} a full snapshot (SNAP).`,
    mistaken: `${leader} sends ${learner} ${mode === 'DIFF' && proposals === 0 ? 'an empty' : 'a'} ${mode}, which doesn’t match how their logs differ.`,
    unknown: `${leader} sends ${learner} a full snapshot (SNAP).`,
  }[reason];
}

export function zxidsText(zxids: readonly Zxid[]): string {
  const [first = 0] = zxids;
  if (zxids.length <= 2) return joinWithAnd(zxids.map(zxidText));
  const last = first + zxids.length - 1;
  return zxids.at(-1) === last ? `${zxidText(first)}–${zxidText(last)}` : pluralize(zxids.length, 'transaction');
}

/** `who` names `count` learners. */
export function syncEndText(who: string, count: number, { leader }: Sync, end: SyncEnd): string {
  const { discarded, hasLostCommit } = end;
  if (discarded.length === 0) return ackText(who, leader, end);

  const what = `${who} ${count === 1 ? 'discards' : 'discard'} ${zxidsText(discarded)}${contentsText(end)}`;
  if (hasLostCommit) return `${what}, so committed data is lost.`;
  if (end.outcome === 'differs') return `${what}, but the data still differs from ${leader}’s.`;
  return `${what}. ${discarded.length === 1 ? 'It was' : 'They were'} never committed, so never confirmed.`;
}

function ackText(learner: string, leader: string, { outcome, isOnDisk }: SyncEnd): string {
  if (outcome === 'differs') return `${learner} acks NEWLEADER, but its data still differs from ${leader}’s.`;
  if (!isOnDisk) return `${learner} acks NEWLEADER before ${leader}’s history is safely on its disk.`;
  return `${learner} now has ${leader}’s history on its disk, so it acks NEWLEADER.`;
}

function contentsText({ discarded, clients, paths, isOnlySessionEnds }: SyncEnd): string {
  if (isOnlySessionEnds) return `, which would have ended ${pluralize(discarded.length, 'client session')}`;
  if (clients.length === 0) return '';
  const target = paths.length === 1 ? ` to ${shortenMiddle(paths.join(), PATH_LENGTH_MAX)}` : '';
  return `, ${discarded.length === 1 ? 'which' : 'including what'} ${clients.length > 2 ? 'several clients' : joinWithAnd(clients)} wrote${target}`;
}

/** What the picture says while a server rejoins: on its messages, and on its card. */
import { formatCount, pluralize } from '../../src/base/english.ts';
import { zxidText } from '../../src/base/zxid.ts';
import type { RejoinProgress } from '../../src/view/live/rejoins.ts';
import type { ParcelEntry } from '../../src/view/live/syncs.ts';
import type { SyncPart } from '../../src/view/stage/sync-messages.ts';

export interface SyncLabel {
  readonly title: string;
  /** The second line: words, and then the transactions that they're about. Either may be empty. */
  readonly text: string;
  readonly chips: readonly { readonly zxid: string; readonly value: string }[];
  /** The third line; '' for none. */
  readonly footer: string;
  /** The whole label as one short line. */
  readonly short: string;
}

export function syncLabel(part: SyncPart): SyncLabel {
  const plain = (title: string, text: string, short = title): SyncLabel => ({
    title,
    text,
    chips: [],
    footer: '',
    short,
  });
  switch (part.kind) {
    case 'report':
      if (part.lastZxid <= 0) return plain('ACKEPOCH', 'my log is empty');
      return plain('ACKEPOCH', `I’m at zxid ${zxidText(part.lastZxid)}`, `ACKEPOCH ${zxidText(part.lastZxid)}`);
    case 'parcel':
      return parcelLabel(part);
    case 'ack':
      if (part.outcome === 'differs') return plain('ACK of NEWLEADER', 'but my data still differs');
      return plain('ACK of NEWLEADER', part.isOnDisk ? 'it’s all on my disk' : 'sent before the fsync');
    case 'up-to-date':
      return plain('UPTODATE', 'you may serve clients');
    default:
      return plain('ACK of UPTODATE', '');
  }
}

function parcelLabel({ mode, epoch, header, count, ends }: Extract<SyncPart, { readonly kind: 'parcel' }>): SyncLabel {
  const chipOf = ({ zxid, value }: ParcelEntry): SyncLabel['chips'][number] => ({ zxid: zxidText(zxid), value });
  const range = ends.map(({ zxid }) => zxidText(zxid)).join('–');
  const target = zxidText(Math.max(0, header.zxid));
  const footer = `then NEWLEADER, epoch ${epoch}`;

  if (mode === 'DIFF') {
    if (count === 0) return { title: mode, text: 'no transactions', chips: [], footer, short: 'empty DIFF' };
    const chips = count > ends.length ? [{ zxid: range, value: pluralize(count, 'record') }] : ends.map(chipOf);
    return { title: mode, text: '', chips, footer, short: `DIFF ${range}` };
  }

  const common = { title: mode, footer: count === 0 ? footer : `then ${range} and NEWLEADER` };
  if (mode === 'SNAP') {
    return { ...common, text: 'all my data as of', chips: [{ zxid: target, value: '' }], short: `SNAP at ${target}` };
  }

  return { ...common, text: 'go back to', chips: [{ zxid: target, value: header.value }], short: `TRUNC to ${target}` };
}

export const LOST_COMMIT_WORDINGS = ['lost committed data', 'lost data'] as const;

export function rejoinStages({
  isCompared,
  isRepaired,
  isServing,
}: RejoinProgress): { readonly label: string; readonly isDone: boolean }[] {
  return [
    { label: 'compared', isDone: isCompared },
    { label: 'repaired', isDone: isRepaired },
    { label: 'serving', isDone: isServing },
  ];
}

/** Such as "1 extra, 2 behind"; '' if the logs agree. */
export function gapText({ extra, behind }: Pick<RejoinProgress, 'extra' | 'behind'>): string {
  return [
    ...(extra > 0 ? [`${formatCount(extra)} extra`] : []),
    ...(behind > 0 ? [`${formatCount(behind)} behind`] : []),
  ].join(', ');
}

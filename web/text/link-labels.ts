/** Text on the picture's links. Each message and fault has several wordings, from the fullest to the shortest. */
import { shortenMiddle, truncateText } from '../../src/base/text.ts';
import type { MessageViewModel } from '../../src/view/stage/messages.ts';
import type { RecentDrop } from '../../src/view/stage/recent-drops.ts';
import { messageName } from './ensemble.ts';
import { syncLabel, type SyncLabel } from './rejoin.ts';

/** The rows of a label, from the top. */
export interface Wording {
  readonly title: string;
  readonly detail?: string;
  /** The data that a parcel carries, which follows the detail in its row. */
  readonly cargo?: SyncLabel['chips'];
  readonly footer?: string;
}

const LENGTH_MAX = 30;
const SHORT_LENGTH = 14;

export const LINK_TEXT = {
  cut: 'Cut',
  oneWay: 'One-way cut',
  reset: 'Connection reset',
  inFlight: 'Messages in flight',
  packets: (listed: number, count: number): string =>
    listed < count ? `First ${listed} of ${count} packets` : `All ${count} packets`,
} as const;

const timesText = (n: number): string => (n === 1 ? '' : n === 2 ? ' twice' : ` ${n} times`);

/** The network loses a packet, which TCP resends. Only a rule drops one. */
export function lossText({ kind, times, resentAt }: RecentDrop, time: number): string {
  if (kind === 'drop') return 'dropped';
  return resentAt <= time
    ? 'lost, then resent'
    : `lost${timesText(Math.max(1, times.filter((at) => at <= time).length))}`;
}

/** Rounded up, because a link's sign changes only once a second, and the caption beside it has to agree. */
export const resendWaitText = (waitUs: number): string => `${Math.ceil(waitUs / 1_000_000)} s`;

/** The countdown on a link that waits for TCP, longest first. */
export function retransmissionTexts(waitUs: number): [string, ...string[]] {
  const seconds = resendWaitText(waitUs);
  return [`TCP resends in ${seconds}`, `resends in ${seconds}`];
}

/** What has happened to a message on its way; null for nothing. */
export function fateText({ held, retriesAt }: MessageViewModel, time: number): string | null {
  if (held === 'rule') return 'held';
  if (held !== null || retriesAt.length === 0) return null;
  const tries = 1 + retriesAt.filter((at) => at <= time).length;
  return tries > retriesAt.length ? `try ${tries}` : `lost${timesText(tries)}`;
}

/** The message in one line. LEADERINFO's zxid only carries the new epoch. */
function messageLine(message: MessageViewModel): string {
  if (message.sync !== undefined) return syncLabel(message.sync).short;
  if (message.newEpoch !== undefined) return `epoch ${message.newEpoch}`;
  return message.content || messageName(message);
}

function syncWordings({ title, text, chips, footer, short }: SyncLabel): Wording[] {
  const cargo = chips.map(({ zxid, value }) => ({ zxid, value: shortenMiddle(value, SHORT_LENGTH) }));
  const twoRows = { title, ...(text !== '' && { detail: text }), ...(cargo.length > 0 && { cargo }) };
  const [first = title, ...rest] = short.split(' ');
  return [
    ...(footer === '' ? [] : [{ ...twoRows, footer }]),
    twoRows,
    { title: short },
    ...(rest.length === 0 ? [] : [{ title: first, detail: rest.join(' ') }]),
    { title },
  ];
}

function plainWordings(message: MessageViewModel): Wording[] {
  const { vote, sync } = message;
  if (sync !== undefined) return syncWordings(syncLabel(sync));

  if (vote !== null) {
    const title = `vote ${shortenMiddle(vote.candidate, SHORT_LENGTH)}`;
    return [
      { title, detail: `epoch ${vote.epoch}, zxid ${vote.zxid}` },
      { title: `${title} (${vote.epoch}, ${vote.zxid})` },
      { title },
    ];
  }

  const line = messageLine(message);
  const whole = { title: shortenMiddle(line, LENGTH_MAX) };
  const [first = line, ...rest] = line.split(' ');
  const title = truncateText(first, LENGTH_MAX);
  if (rest.length === 0) return [whole, { title: shortenMiddle(line, SHORT_LENGTH) }];

  const twoLines = [LENGTH_MAX, SHORT_LENGTH].map((length) => ({
    title,
    detail: shortenMiddle(rest.join(' '), length),
  }));

  // An operation and its path or flag say more than the operation alone.
  const opening =
    message.type === 'OP' && rest.length > 1 && message.content === ''
      ? [{ title: shortenMiddle(`${first} ${rest[0]}`, LENGTH_MAX) }]
      : [];

  // A watch event's type is one long word.
  const kind = message.type === 'EVENT' ? [{ title: 'event' }] : [];
  return [whole, ...twoLines, ...opening, { title }, ...kind];
}

/** `stacked` counts the messages that share its slot. */
export function messageWordings(message: MessageViewModel, fate: string | null, stacked: number): Wording[] {
  const append = (suffix: string) => (wording: Wording) => ({ ...wording, title: wording.title + suffix });
  const plain = plainWordings(message);
  const wordings = fate === null ? plain : [...plain.map(append(`, ${fate}`)), ...plain];
  return stacked === 0 ? wordings : wordings.map(append(` +${stacked}`));
}

/** The one or two characters in a message's dot. */
export function messageSymbol(message: MessageViewModel): string {
  const { vote } = message;
  if (vote !== null) return vote.candidate.length <= 2 ? vote.candidate : String(vote.sid).slice(-2);
  if (message.sync?.kind === 'parcel') return message.sync.mode.charAt(0);
  return /^[a-z]/i.exec(messageLine(message))?.[0] ?? message.type.charAt(0);
}

/** What the key can say about a message, longest first. */
export function keyWordings(message: MessageViewModel): string[] {
  if (message.sync === undefined) return [messageMeaning(message)];
  const { title, text, chips, short } = syncLabel(message.sync);
  const contents = `${text} ${chips.map(({ zxid }) => zxid).join(', ')}`.trim();
  return contents === '' ? [short] : [`${title}: ${contents}`, short];
}

export function messageMeaning(message: MessageViewModel): string {
  return message.vote === null ? messageLine(message) : `vote for ${message.vote.candidate}`;
}

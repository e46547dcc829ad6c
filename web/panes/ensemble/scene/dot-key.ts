/** Builds the key, which explains the messages that had no room for a label. */
import type { MessageViewModel } from '../../../../src/view/stage/messages.ts';
import { keyWordings, messageMeaning, messageSymbol } from '../../../text/link-labels.ts';
import type { Size } from '../../../robots/geometry.ts';
import { CAPTION_LINE_HEIGHT } from '../layout/caption-rooms.ts';
import { firstToFit, measureText, shortenToFit } from '../layout/text-fit.ts';
import type { LinkLabels } from './link-labels.ts';

export interface KeyEntry {
  /** Empty for a plain dot. */
  readonly symbol: string;
  readonly meaning: string;
}

/** The symbol, and the gaps around it. */
const SYMBOL_WIDTH = 28;
const MORE_WIDTH = 22;

/** Returns the lines of the key. If some entries don't fit, it ends in an ellipsis. */
export function buildDotKey({ labels, unslotted }: LinkLabels, room: Size): KeyEntry[][] {
  const dots = labels.flatMap(({ occupant, wording }) => (wording === null && 'top' in occupant ? occupant.top : []));
  const messages = [...dots, ...unslotted].sort((a, b) => Number(b.isFollowed) - Number(a.isFollowed));

  // One vote explains the others, if their symbols are the candidates' names.
  const vote = dots.find((message) => message.vote !== null);
  const explain = (message: MessageViewModel): string =>
    messages.length === 1 ? firstToFit(keyWordings(message), room.width - SYMBOL_WIDTH) : messageMeaning(message);
  const all = messages
    .filter(
      (message) => message.vote?.candidate !== messageSymbol(message) || message === vote || !dots.includes(message),
    )
    .map((message) => ({ symbol: dots.includes(message) ? messageSymbol(message) : '', meaning: explain(message) }));

  const entries = all.filter((entry) => all.find(({ meaning }) => meaning === entry.meaning) === entry);

  const width = room.width - (entries.length > 1 ? MORE_WIDTH : 0);
  const lines: KeyEntry[][] = [];
  let left = 0;
  for (const entry of entries) {
    const meaning = shortenToFit(entry.meaning, width - SYMBOL_WIDTH);
    const needed = SYMBOL_WIDTH + measureText(meaning);
    if (needed > left) {
      lines.push([]);
      left = width;
    }

    lines.at(-1)?.push({ ...entry, meaning });
    left -= needed;
  }

  const hidden = lines.splice(Math.floor(room.height / CAPTION_LINE_HEIGHT)).flat().length;
  const last = hidden === 0 ? undefined : lines.at(-1)?.pop();
  if (last !== undefined) lines.at(-1)?.push({ ...last, meaning: `${last.meaning}, …` });
  return lines;
}

/** Tells messages apart. It imports only types, because the page loads it without the simulator. */

import type { MessageViewModel } from './messages.ts';

/**
 * The packets in flight that share the message's parcel, in order; just the message if it's in none. They're drawn as
 * one.
 */
export function parcelPackets(messages: readonly MessageViewModel[], message: MessageViewModel): MessageViewModel[] {
  if (message.sync?.kind !== 'parcel') return [message];
  return messages.filter(({ sync, link }) => sync?.kind === 'parcel' && link === message.link);
}

/** Returns a script selector for this message. It finds the same message even in a run with other timings. */
export function messageSelector(
  { type, from, to, zxid, nth }: MessageViewModel,
  nameOf: (node: number) => string,
): Readonly<Record<string, string>> {
  return {
    type,
    from: nameOf(from),
    to: nameOf(to),
    ...(zxid === null ? {} : { zxid }),
    ...(nth === 0 ? {} : { skip: String(nth) }),
  };
}

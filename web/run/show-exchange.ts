/** Moves the cursor to what a sequence chart shows. */
import type { PinnedExchange } from '../store/state.ts';
import { getState, update } from '../store/store.ts';
import { sendQuery } from './connection.ts';
import { goTo } from './controller.ts';
import { showStory } from './navigate.ts';

/** Goes to one of an exchange's events. Its chart stays open on the way there. */
export function goWithin(exchange: PinnedExchange, event: number): void {
  const events = [...exchange.events, getState().cursor.event];
  update((draft) => void (draft.pinnedExchange = { ...exchange, events }));
  goTo(event);
}

/** Goes to the end of the first takeover after an event, where Story has its chart open. */
export async function showTakeover(since: number): Promise<void> {
  const end = await sendQuery('takeoverEnd', { since });
  if (typeof end === 'number') goTo(end);
  showStory(getState().explanation === null ? 'violation' : 'steps');
}

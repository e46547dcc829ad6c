/** Moves the cursor to what a sequence chart shows. */
import type { PinnedExchange } from '../store/state.ts';
import { getState, update } from '../store/store.ts';
import { goTo } from './controller.ts';
import { showStory } from './navigate.ts';

/** Goes to one of an exchange's events. Its chart stays open on the way there. */
export function goWithin(exchange: PinnedExchange, event: number): void {
  const events = [...exchange.events, getState().cursor.event];
  update((draft) => void (draft.pinnedExchange = { ...exchange, events }));
  goTo(event);
}

/** Goes to the end of a takeover, where Story has its chart open. */
export function showTakeover(end: number): void {
  goTo(end);
  showStory(getState().explanation === null ? 'violation' : 'steps');
}

/** Tells screen readers about a result that no live region shows. */
import { createStore } from './create-store.ts';

/** `count` sets a text apart from an equal one before it. */
export const announcementStore = createStore({ text: '', count: 0 });

let announcedEvent: number | null = null;

/** `event` is the event of the run that the text tells in full, so that its caption needn't be read too. */
export function announce(text: string, event: number | null = null): void {
  announcedEvent = event;
  announcementStore.set({ text, count: announcementStore.get().count + 1 });
}

/** Returns the last announcement's event, but only once, so that a later visit to that event is read as usual. */
export function takeAnnouncedEvent(): number | null {
  const event = announcedEvent;
  announcedEvent = null;
  return event;
}

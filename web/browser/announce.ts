/** Tells screen readers about a result that no live region shows. */
import { createStore } from './create-store.ts';

/** `count` sets a text apart from an equal one before it. */
export const announcementStore = createStore({ text: '', count: 0 });

export function announce(text: string): void {
  announcementStore.set({ text, count: announcementStore.get().count + 1 });
}

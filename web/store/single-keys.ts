/**
 * Whether a character on its own is a shortcut. Dictation and stray presses set those off, so users can turn them off
 * (WCAG 2.1.4).
 */
import { createStore } from '../browser/create-store.ts';
import { readSetting, saveSetting } from './saved-settings.ts';

export const singleKeysStore = createStore({ isOn: readSetting('single-keys') !== 'off' });

export function switchSingleKeys(isOn: boolean): void {
  singleKeysStore.set({ isOn });
  saveSetting('single-keys', isOn ? 'on' : 'off');
}

export function isShortcutOff({ key, ctrlKey, metaKey }: KeyboardEvent): boolean {
  return !singleKeysStore.get().isOn && key.length === 1 && !ctrlKey && !metaKey;
}

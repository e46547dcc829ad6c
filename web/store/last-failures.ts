/** What each lab's last grade failed on, so that the next grade can start with it, even after a reload. */
import type { LastFailure } from '../../src/lab/last-failure.ts';
import { readSetting, saveSetting } from './saved-settings.ts';

/** Failures that the browser couldn't store last until the page closes. */
const unstored = new Map<string, string>();

/** Returns null if there's none, or if it's damaged. */
export function readLastFailure(lab: string): LastFailure | null {
  const { title, scenario } = readFields(`last-failure-${lab}`);
  return typeof title === 'string' && typeof scenario === 'string' ? { title, scenario } : null;
}

export function saveLastFailure(lab: string, failure: LastFailure | null): void {
  saveFields(`last-failure-${lab}`, failure ?? {});
}

/** Returns the seed with which a step of lab 7 last failed. */
export function readFailedSeed(lab: string, step: number): number | undefined {
  const seed = readFields(`failed-seeds-${lab}`)[step];
  return typeof seed === 'number' && Number.isSafeInteger(seed) ? seed : undefined;
}

export function saveFailedSeed(lab: string, step: number, seed: number | undefined): void {
  saveFields(`failed-seeds-${lab}`, { ...readFields(`failed-seeds-${lab}`), [step]: seed });
}

function readFields(setting: string): Partial<Record<string, unknown>> {
  try {
    const stored: unknown = JSON.parse(unstored.get(setting) ?? readSetting(setting) ?? '{}');
    return { ...(typeof stored === 'object' && stored) };
  } catch {
    return {}; // It's damaged, and the next grade replaces it.
  }
}

function saveFields(setting: string, fields: object): void {
  const value = JSON.stringify(fields);
  saveSetting(setting, value);
  if (readSetting(setting) === value) unstored.delete(setting);
  else unstored.set(setting, value);
}

/** Each lab's best score, with its own copy of the code that earned it, so that no later edit changes that code. */
import { listSettings, readSetting, saveSetting } from './saved-settings.ts';
import { workStore } from './saved-work.ts';

export interface LabScore {
  readonly points: number;
  readonly of: number;
  readonly source: string;
}

/** Scores that the browser couldn't store last until the page closes. */
const unstored = new Map<string, LabScore>();

const SETTING_PREFIX = 'best-score-';
const settingOf = (lab: string): string => SETTING_PREFIX + lab;

/** Scores are compared by share, because an instructor can change a lab's points. */
const shareOf = (score: LabScore | null): number => (score === null ? 0 : score.points / score.of);

export function readBestScore(lab: string): LabScore | null {
  const stored = readStoredScore(lab);
  const own = unstored.get(lab) ?? null;
  return shareOf(own) > shareOf(stored) ? own : stored;
}

export function listBestScores(): (LabScore & { readonly lab: string })[] {
  const stored = listSettings().flatMap((name) =>
    name.startsWith(SETTING_PREFIX) ? name.slice(SETTING_PREFIX.length) : [],
  );
  return [...new Set([...stored, ...unstored.keys()])].flatMap((lab) => {
    const score = readBestScore(lab);
    return score === null ? [] : { lab, ...score };
  });
}

export const isLabFinished = (lab: string): boolean => shareOf(readBestScore(lab)) === 1;
export const isBestScoreUnstored = (lab: string): boolean => readBestScore(lab) === unstored.get(lab);

/** Keeps the score unless any tab has stored a better one. A tie goes to the newer code. */
export function saveScore(lab: string, score: LabScore): void {
  if (score.points === 0 || shareOf(score) < shareOf(readBestScore(lab))) return;

  const value = JSON.stringify(score);
  saveSetting(settingOf(lab), value);
  if (readSetting(settingOf(lab)) !== value) unstored.set(lab, score);
  workStore.set({});
}

function readStoredScore(lab: string): LabScore | null {
  try {
    const stored: unknown = JSON.parse(readSetting(settingOf(lab)) ?? '{}');
    const { points, of, source }: Partial<Record<string, unknown>> = { ...(typeof stored === 'object' && stored) };
    if (typeof points !== 'number' || typeof of !== 'number' || typeof source !== 'string') return null;
    return points > 0 && points <= of && Number.isFinite(of) ? { points, of, source } : null;
  } catch {
    return null; // It's damaged, and the next grade replaces it.
  }
}

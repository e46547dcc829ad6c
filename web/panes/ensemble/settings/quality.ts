/** Converts loss and delay between numbers, what the user types, and script lines. */
import { formatDuration } from '../../../../src/base/duration.ts';
import type { LinkQualityViewModel } from '../../../../src/view/stage/stage.ts';

export const lossText = ({ lossPerMillion }: LinkQualityViewModel): string => `${lossPerMillion / 10_000}%`;
export const delayText = ({ lowUs, highUs }: LinkQualityViewModel): string =>
  `${lowUs === highUs ? '' : `${lowUs / 1000}–`}${highUs / 1000} ms`;

const NUMBER = String.raw`(\d+(?:[.,]\d+)?|[.,]\d+)`;
const numberOf = (text: string): number => Number(text.replace(',', '.'));

/** Reads `30` or `30%`. Returns null for anything else. */
export function parseLoss(text: string): Pick<LinkQualityViewModel, 'lossPerMillion'> | null {
  const [, percent] = new RegExp(`^${NUMBER} *%?$`).exec(text.trim()) ?? [];
  return percent === undefined || numberOf(percent) > 99
    ? null
    : { lossPerMillion: Math.round(numberOf(percent) * 10_000) };
}

const UNITS: Readonly<Record<string, number>> = { us: 1, ms: 1000, s: 1_000_000 };

/** Reads `80`, `80 ms`, `1.5s`, or a range such as `1-5 ms`. Returns null for anything else. */
export function parseDelay(text: string): Pick<LinkQualityViewModel, 'lowUs' | 'highUs'> | null {
  const form = new RegExp(String.raw`^(?:${NUMBER} *(us|ms|s)? *(?:-|–|\.\.) *)?${NUMBER} *(us|ms|s)?$`);
  const [, low, lowUnit, high, unit = 'ms'] = form.exec(text.trim().toLowerCase()) ?? [];
  if (high === undefined) return null;

  const lowUs = Math.round(numberOf(low ?? high) * (UNITS[lowUnit ?? unit] ?? 1));
  const highUs = Math.round(numberOf(high) * (UNITS[unit] ?? 1));
  return lowUs <= highUs && highUs <= 60_000_000 ? { lowUs, highUs } : null;
}

/**
 * The keys of a `link` or `network` line. It leaves out what equals `usual`, which keeps the usual distribution of
 * delays.
 */
export function qualityToScriptKeys(
  { lossPerMillion, lowUs, highUs }: LinkQualityViewModel,
  usual: LinkQualityViewModel,
): Readonly<Record<string, string>> {
  const latency = [...new Set([lowUs, highUs])].map(formatDuration).join('..');
  return {
    ...((lowUs !== usual.lowUs || highUs !== usual.highUs) && { latency }),
    ...(lossPerMillion !== usual.lossPerMillion && { loss: lossText({ lossPerMillion, lowUs, highUs }) }),
  };
}

export function isSameQuality(one: LinkQualityViewModel, other: LinkQualityViewModel): boolean {
  return Object.keys(qualityToScriptKeys(one, other)).length === 0;
}

/** Says how an application's rules and measured requests stand. */
import type { HealthItem } from '../../src/view/application/health.ts';
import { hasProblem } from '../../src/view/application/problem.ts';
import type { ApplicationStatus } from '../../src/view/application/status.ts';
import { tenthsText } from '../../src/text/time.ts';

type Health = ApplicationStatus['health'];

export const HEALTH_TEXT = {
  title: 'The application’s rules and progress',
  invariants: 'Show the invariants',
} as const;

export function healthItemText({ subject, state, since, isBroken }: HealthItem): string {
  const time = tenthsText(since);
  return {
    holding: `“${subject}” has held since ${time}.`,
    unmet: `“${subject}” hasn’t held yet.`,
    lapsed: `“${subject}” hasn’t held since ${time}.`,
    succeeding: `No failures in ${subject} ${since === 0 ? 'so far' : `since ${time}`}.`,
    failing: isBroken
      ? `Failures in ${subject} began at ${time}, and haven’t stopped.`
      : `Failures in ${subject} began at ${time}.`,
    stalled: `No process has completed any ${subject} since ${time}.`,
    idle: `No process has attempted any ${subject} since ${time}.`,
  }[state];
}

/** The same for a broken item on a result card, which speaks of the past. */
export function breakageText({ subject, state, since }: HealthItem): string {
  if (state === 'lapsed') return `“${subject}” stopped holding at ${tenthsText(since)}.`;
  if (state === 'failing') return `Failures in ${subject} began at ${tenthsText(since)}, and continued.`;
  return `No process completed any ${subject} after ${tenthsText(since)}.`;
}

/** The run bar's label; null while nothing is wrong. */
export function healthLabel({ items, excuse }: Health): string | null {
  const broken = items.find(({ isBroken }) => isBroken);
  if (broken !== undefined) return `Broken since ${tenthsText(broken.since)}`;
  if (items.some(hasProblem)) return excuse === 'fault' ? 'Fault in effect' : 'Settling';
  return items.some(({ state }) => state === 'unmet') ? 'Rule not met yet' : null;
}

export function healthAdvice({ items, excuse }: Health): string {
  if (items.some(({ isBroken }) => isBroken)) {
    return 'ZooKeeper is working, and the application has had time to recover.';
  }
  if (!items.some(hasProblem)) return '';
  return excuse === 'fault'
    ? 'A fault is still in effect, which may explain this.'
    : 'It’s too early to tell whether this will last.';
}

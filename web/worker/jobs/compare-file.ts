/** Compares a scenario's run with and without its bugs, exactly as the Compare page will. */
import type { DivergenceViewModel } from '../../../src/view/compare/compare.ts';
import { compareWith } from '../compare.ts';
import { runAgain } from '../counterpart.ts';
import { openSession } from '../perform-action.ts';
import { moveTo } from '../seek.ts';

export type ComparisonSummary = Pick<DivergenceViewModel, 'headline' | 'followed'>;

export function compareFile(text: string): ComparisonSummary | null {
  const session = openSession({ text, file: 'scenario' });
  while (moveTo(session, { end: true }) !== undefined);

  const unchanged = runAgain(session, { seed: null, overrides: { mutations: [] } }, () => {});
  const compared = compareWith(session, { branch: session.branches.indexOf(unchanged), since: null });
  return compared && { headline: compared.headline, followed: compared.followed };
}

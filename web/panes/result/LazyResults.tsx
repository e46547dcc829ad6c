/** The parts of the result cards. They load with the run's first result, so the first frame doesn't wait for them. */
import { lazy, type ComponentProps, type ReactElement } from 'react';
import { LiveSuspense } from '../../run/LiveSuspense.tsx';
import { useStore } from '../../store/store.ts';
import { openResultOf } from './open-result.ts';

const load = () => import('./ResultCards.tsx');

export const ResultCard = lazy(async () => ({ default: (await load()).ResultCard }));
export const ResultRow = lazy(async () => ({ default: (await load()).ResultRow }));
const ResultCards = lazy(async () => ({ default: (await load()).ResultCards }));
const ResultSummary = lazy(async () => ({ default: (await load()).ResultSummary }));

/** The results outside Story's rows. */
export function Results({ shows }: ComponentProps<typeof ResultCards>): ReactElement {
  const hasResults = useStore(({ live }) => live.results.length > 0);
  return (
    <>
      {(shows === 'all' || shows === 'overlay') && <ResultAnnouncement />}
      <LiveSuspense>{hasResults && <ResultCards shows={shows} />}</LiveSuspense>
    </>
  );
}

/** It stays mounted, so that a screen reader notices a new result. */
export function ResultAnnouncement(): ReactElement {
  const open = useStore(openResultOf);
  return (
    <output className="hidden">
      <LiveSuspense>{open !== null && <ResultSummary result={open} />}</LiveSuspense>
    </output>
  );
}

/** Skips the rest of an election. */
import { useState, type ReactElement } from 'react';
import { skipToResult } from '../../run/run-until.ts';
import { getState, useStore } from '../../store/store.ts';
import { ELECTION_TEXT } from '../../text/election.ts';

export function SkipToResult(): ReactElement {
  const [failedAt, setFailedAt] = useState(-1);
  const hasFailed = useStore(({ cursor }) => cursor.event === failedAt);
  const skip = async (): Promise<void> => {
    await skipToResult();
    const { runUntil, cursor } = getState();
    if (runUntil.problem !== '') setFailedAt(cursor.event);
  };
  return (
    <p className="election-skip">
      <button type="button" className="link" onClick={() => void skip()}>
        {ELECTION_TEXT.skip}
      </button>{' '}
      <output>{hasFailed && ELECTION_TEXT.noResult}</output>
    </p>
  );
}

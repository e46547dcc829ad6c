/** The four phases of Zab, and the buttons that move through an election. */
import { useState, type ReactElement } from 'react';
import { Button } from '../../browser/ui/Button.tsx';
import { runUntilCondition } from '../../run/run-until.ts';
import { showExchange } from '../../run/show-exchange.ts';
import { getState, useStore } from '../../store/store.ts';
import { ELECTION_TEXT, ZAB_PHASES } from '../../text/election.ts';

export function Phases({ current }: { readonly current: (typeof ZAB_PHASES)[number]['id'] }): ReactElement {
  // Opening a pane would end a lesson.
  const isLinked = useStore((state) => state.lessonProgress === null);
  return (
    <ol className="election-phases" aria-label={ELECTION_TEXT.phase}>
      {ZAB_PHASES.map(({ id, name }) => (
        <li key={id} aria-current={id === current ? 'step' : undefined}>
          {isLinked ? (
            <button type="button" title={ELECTION_TEXT.showMessages} tabIndex={id === current ? 0 : -1} onClick={showExchange}>
              {name}
            </button>
          ) : (
            name
          )}
        </li>
      ))}
    </ol>
  );
}

export function JumpButtons(): ReactElement {
  const [problem, setProblem] = useState({ event: -1, text: '' });
  const isShown = useStore(({ cursor }) => cursor.event === problem.event);
  const jump = async (watch: string, text: string): Promise<void> => {
    await runUntilCondition(watch, 1);
    const { runUntil, cursor } = getState();
    if (runUntil.problem !== '') setProblem({ event: cursor.event, text });
  };
  return (
    <>
      <div className="election-row">
        <Button onPress={() => void jump('all noted vote-adopted', ELECTION_TEXT.noChange)}>{ELECTION_TEXT.nextChange}</Button>
        <Button onPress={() => void jump('all noted established', ELECTION_TEXT.noResult)}>{ELECTION_TEXT.skip}</Button>
      </div>
      {isShown && <output>{problem.text}</output>}
    </>
  );
}

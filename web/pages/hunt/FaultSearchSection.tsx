/** Searches for a violation by continuing the run from the cursor in different ways. */
import { useEffect, useRef, type ReactElement } from 'react';
import { shortTimeText } from '../../../src/text/time.ts';
import { runKey } from '../../run/job-input.ts';
import { useStore } from '../../store/store.ts';
import { FAULT_SEARCH_TEXT } from '../../text/hunt.ts';
import { scriptLineText } from '../../text/branches.ts';
import { stopFaultSearch, startFaultSearch, showFaultSearchResult, useFaultSearch } from '../../run/fault-search.ts';

export function FaultSearchSection(): ReactElement | null {
  const { event, run, isRunning, tries, found, problem } = useFaultSearch();
  const isReady = useStore((state) => state.phase === 'ready');
  const isMine = useStore((state) => event !== null && runKey(state, event) === run);
  const isBroken = useStore((state) => state.light.light === 'violated');
  const section = useRef<HTMLElement>(null);
  // A result card starts the search from another page.
  useEffect(() => {
    if (isRunning) section.current?.scrollIntoView({ block: 'center' });
  }, [isRunning]);
  if (!isReady) return null;
  const requested = isMine ? event : null;
  return (
    <section className="hunt-card" ref={section}>
      <h3>{FAULT_SEARCH_TEXT.title}</h3>
      <p className="muted">{requested === null ? FAULT_SEARCH_TEXT.about : FAULT_SEARCH_TEXT.tried(requested, tries)}</p>
      {problem !== '' && <p className="error">{problem}</p>}
      {requested !== null && found !== null && (
        <div className="hunt-results">
          <p>{found.clicks.length === 0 ? FAULT_SEARCH_TEXT.byItself(found.property) : FAULT_SEARCH_TEXT.found(found.property)}</p>
          <ol>
            {found.clicks.map(({ at, line, after }) => (
              <li key={`${after} ${line}`}>
                <time>{shortTimeText(at)}</time> {scriptLineText(line)}
              </li>
            ))}
          </ol>
          <button type="button" onClick={() => void showFaultSearchResult(requested, found)}>
            {FAULT_SEARCH_TEXT.show}
          </button>
        </div>
      )}
      {isRunning ? (
        <button type="button" onClick={stopFaultSearch}>
          {FAULT_SEARCH_TEXT.stop}
        </button>
      ) : (
        <button type="button" disabled={isBroken} onClick={startFaultSearch}>
          {FAULT_SEARCH_TEXT.start}
        </button>
      )}
    </section>
  );
}

/** Says which line of the student's program did what a row tells, and through which helper. */
import type { ReactElement } from 'react';
import type { Citation } from '../../../src/lab/trace/story/rows.ts';
import type { SourceLine } from '../../../src/programs/program.ts';
import { followLine } from '../../panes/code/line-marks.ts';
import type { TracedRun } from '../../run/lab-trace/indexed-trace.ts';
import { liveStore } from '../../run/lab-trace/live.ts';
import { showPlace } from '../../run/lab-trace/store.ts';
import { readProgram } from '../../store/saved-program.ts';
import { workStore } from '../../store/saved-work.ts';
import { citedLineText, TRACE_TEXT } from '../../text/trace.ts';
import { Sentence } from './parts.tsx';

export function CitedLines({
  run,
  citation: { deed, line, helper, caller },
}: {
  readonly run: TracedRun;
  readonly citation: Citation;
}): ReactElement {
  const { setup } = liveStore.use();
  workStore.use();
  const sources = new Map(run.sources);

  const link = (place: SourceLine): ReactElement => {
    const original = sources.get(place.file);
    const edited = setup === null ? null : readProgram(setup.lab);
    const moved =
      original === undefined || edited === null ? 0 : followLine(original.split('\n'), edited.split('\n'), place.line);
    const text = citedLineText(moved || place.line, sources.size === 1 ? null : place.file, place === line);
    if (original === undefined) return <span>{text}</span>;

    return (
      <button type="button" className="link" onClick={() => showPlace(place, deed)}>
        {text}
      </button>
    );
  };

  return (
    <p className="trace-citation">
      {link(line)} <Sentence text={deed} />
      {helper !== null && (
        <>
          , {TRACE_TEXT.through} {link(helper)}
        </>
      )}
      {helper === null && caller !== null && (
        <>
          , {TRACE_TEXT.calledFrom} {link(caller)}
        </>
      )}
      .
    </p>
  );
}

/** The headline and the figures of a result, for its card and for Compare. */
import type { ReactElement } from 'react';
import { formatCount } from '../../../src/base/english.ts';
import { timeSpanText } from '../../../src/text/time.ts';
import type { FaultResult } from '../../../src/view/live/fault-results.ts';
import type { BeforeAndDuring } from '../../../src/view/live/ongoing-faults.ts';
import { Icon } from '../../browser/icons.tsx';
import { OutcomeMark } from '../../browser/ui/OutcomeMark.tsx';
import { costRows } from '../../text/application.ts';
import * as words from '../../text/fault-result.ts';
import { situationText } from '../../text/injected-faults.ts';
import './result.css';

const { RESULT_TEXT } = words;

export function ResultHeadline({ result, violated }: { readonly result: FaultResult; readonly violated: string | null }): ReactElement {
  const [before, figure, after] = words.impactText(result);
  return (
    <h3>
      <span>{situationText(result)}</span>{' '}
      <span>
        {before}
        <b>{figure}</b>
        {after}
      </span>{' '}
      <span>{words.outcomeText(result, violated)}</span>
    </h3>
  );
}

interface FiguresProps {
  readonly result: FaultResult;
  /** Makes the election's row a link. */
  readonly onElection?: (() => void) | undefined;
}

export function ResultFigures({ result, onElection }: FiguresProps): ReactElement {
  const { application, faults, comparison, isRunning } = result;
  const remarks = words.listRemarks(result);
  const rows = application === null ? [] : costRows(application, faults[0].at);
  return (
    <>
      {remarks.length > 0 && <p>{remarks.join(' ')}</p>}
      {isRunning && <p className="muted">{words.periodText(result)}</p>}
      {comparison !== null && <Comparison {...comparison} />}
      {rows.length > 0 && (
        <ul className="result-ledger is-plain">
          {rows.map(([label, figure], i) => (
            <li key={i}>
              {label} <b>{figure}</b>
            </li>
          ))}
        </ul>
      )}
      {application?.hasPrograms !== true && <Ledger result={result} onElection={onElection} />}
    </>
  );
}

function Ledger({ result, onElection }: FiguresProps): ReactElement {
  const { parts, writes } = result;
  const rows = [
    { outcome: 'lost', label: words.LOST_LABEL },
    { outcome: 'unknown', label: words.unknownLabel(result) },
    { outcome: 'failed', label: words.failedLabel(result) },
  ] as const;
  const shown = rows.filter(({ outcome }) => writes[outcome] > 0);
  const sessions = words.sessionRows(result);
  const waits = words.waitRows(result);
  return (
    <>
      {parts.length > 0 && (
        <>
          <div className="result-bar" aria-hidden="true">
            {parts.map(({ phase, durationUs }) => (
              <i key={phase} data-outage={phase} style={{ flexGrow: durationUs }} />
            ))}
          </div>
          <ul className="result-ledger" aria-label={RESULT_TEXT.whereTimeWent}>
            {parts.map((part) => (
              <li key={part.phase}>
                <i data-outage={part.phase} />{' '}
                {part.phase === 'election' && onElection !== undefined ? (
                  <button type="button" title={RESULT_TEXT.showMessages} onClick={onElection}>
                    {words.partLabel(part, result)}
                  </button>
                ) : (
                  words.partLabel(part, result)
                )}{' '}
                <b>{timeSpanText(part.durationUs)}</b>
              </li>
            ))}
          </ul>
        </>
      )}
      {(shown.length > 0 || sessions.length > 0 || waits.length > 0) && (
        <ul className="result-ledger result-writes">
          {waits.map(([label, figure]) => (
            <li key={label}>
              <Icon name="clock" size={12} /> {label} <b>{figure}</b>
            </li>
          ))}
          {sessions.map(([label, figure]) => (
            <li key={label}>
              <Icon name="plug" size={12} /> {label} <b>{figure}</b>
            </li>
          ))}
          {shown.map(({ outcome, label }) => (
            <li key={outcome}>
              <OutcomeMark outcome={outcome} /> {label} <b>{formatCount(writes[outcome])}</b>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function Comparison({ before, during }: BeforeAndDuring): ReactElement {
  return (
    <table className="result-comparison">
      <thead>
        <tr>
          {[RESULT_TEXT.requests, RESULT_TEXT.before, RESULT_TEXT.during].map((title) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {Object.entries(words.COMPARISON_ROWS).map(([label, figureOf]) => (
          <tr key={label}>
            <th scope="row">{label}</th>
            <td>{figureOf(before)}</td>
            <td>
              <b>{figureOf(during)}</b>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

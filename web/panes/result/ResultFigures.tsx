/** The headline and the figures of a result, for its card and for Compare. */
import type { ReactElement } from 'react';
import { timeSpanText } from '../../../src/text/time.ts';
import type { FaultResult } from '../../../src/view/live/fault-results.ts';
import type { BeforeAndDuring } from '../../../src/view/live/ongoing-faults.ts';
import { costRows } from '../../text/application.ts';
import * as words from '../../text/fault-result.ts';
import { situationText } from '../../text/injected-faults.ts';
import './result.css';

const { RESULT_TEXT } = words;

export function ResultHeadline({
  result,
  violated,
}: {
  readonly result: FaultResult;
  readonly violated: string | null;
}): ReactElement {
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
  readonly onElection?: (end: number) => void;
  /** The time that a bar of full width stands for, if cards are compared. */
  readonly scaleUs?: number;
}

export function ResultFigures(props: FiguresProps): ReactElement {
  const { result } = props;
  const { application, faults, comparison, parts } = result;
  const isOfPrograms = application?.hasPrograms === true;
  const losses = isOfPrograms ? '' : words.lossesText(result);
  const remarks = words.listRemarks(result);
  const rows = application === null ? [] : costRows(application, faults[0].at);
  return (
    <>
      {remarks.length > 0 && <p>{remarks.join(' ')}</p>}
      {comparison !== null && <Comparison {...comparison} traffic={result.traffic} at={result.at} />}
      {rows.length > 0 && (
        <ul className="result-ledger is-plain">
          {rows.map(([label, figure], i) => (
            <li key={i}>
              {label} <b>{figure}</b>
            </li>
          ))}
        </ul>
      )}
      {!isOfPrograms && parts.length > 0 && <Parts {...props} />}
      {losses !== '' && <p>{losses}</p>}
    </>
  );
}

function Parts({ result, onElection, scaleUs = 0 }: FiguresProps): ReactElement {
  const { parts } = result;
  const totalUs = outageUs(result);
  return (
    <>
      <div
        className="result-bar"
        aria-hidden="true"
        style={{ width: `${(100 * totalUs) / Math.max(totalUs, scaleUs)}%` }}
      >
        {parts.map(({ until, durationUs }) => (
          <i key={until} data-outage={until} style={{ flexGrow: durationUs }} />
        ))}
      </div>
      <ul className="result-ledger" aria-label={RESULT_TEXT.whereTimeWent}>
        {parts.map((part) => (
          <li key={part.until}>
            <i data-outage={part.until} />{' '}
            {part.until === 'leader' && onElection !== undefined ? (
              <button type="button" title={RESULT_TEXT.showTakeover} onClick={() => onElection(part.event)}>
                {words.partLabel(part)}
              </button>
            ) : (
              words.partLabel(part)
            )}{' '}
            <b>{timeSpanText(part.durationUs)}</b>
          </li>
        ))}
      </ul>
    </>
  );
}

export const outageUs = (result: FaultResult | null): number =>
  result?.parts.reduce((sum, { durationUs }) => sum + durationUs, 0) ?? 0;

function Comparison({
  before,
  during,
  traffic,
  at,
}: BeforeAndDuring & Pick<FaultResult, 'traffic' | 'at'>): ReactElement {
  return (
    <table className="result-comparison">
      <thead>
        <tr>
          {[RESULT_TEXT.requests[traffic], RESULT_TEXT.before, RESULT_TEXT.during(at)].map((title) => (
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

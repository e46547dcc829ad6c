/**
 * Tables of what differs between two runs: their cost and first consequences, all later events, and the servers' state
 * and logs at the cursor.
 */
import { useState, type ReactElement, type ReactNode } from 'react';
import type { LogStorage } from '../../../src/view/compare/compare.ts';
import type { EventRow } from '../../../src/view/timeline/event-row.ts';
import { shortTimeText } from '../../../src/text/time.ts';
import { SegmentedControl } from '../../browser/ui/Segmented.tsx';
import { goTo, goToTime } from '../../run/controller.ts';
import { COMPARE_TEXT, LOG_STORAGE_LABELS } from '../../text/compare.ts';
import type { Comparison } from '../../worker/compare.ts';
import { listCostRows, listScriptRows } from './CostRows.tsx';

interface Props {
  readonly viewModel: Comparison;
  readonly titles: readonly [mine: string, theirs: string];
}

/** `event` is the event of the shown run that a click on the label jumps to. */
interface Row {
  readonly label: string;
  readonly event?: number | undefined;
  readonly at?: number | undefined;
  readonly mine: ReactNode;
  readonly theirs: ReactNode;
  readonly isSame?: boolean;
}

type View = (typeof COMPARE_TEXT.views)[number]['id'];

export function RunDifferences({ viewModel, titles }: Props): ReactElement {
  const [view, setView] = useState<View>('first');
  // With borrowed actions, the events have other numbers than in the shown branch.
  const isShownRun = viewModel.myStage === null;
  const rows = ROWS_BY_VIEW[view](viewModel);
  return (
    <div className="compare-differences">
      <SegmentedControl label={COMPARE_TEXT.view} options={COMPARE_TEXT.views} value={view} onChange={setView} />
      {viewModel.behind !== null && <p className="muted">{COMPARE_TEXT.behind(viewModel.behind)}</p>}
      {rows.length === 0 ? (
        <p className="muted">{COMPARE_TEXT.noRows}</p>
      ) : (
        <table>
          <thead>
            <tr>
              <th scope="col">
                <span className="hidden">{COMPARE_TEXT.subject}</span>
              </th>
              {titles.map((title) => (
                <th key={title} scope="col">
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ label, event, at = 0, mine, theirs, isSame }, i) => (
              <tr key={`${label} ${i}`} className={isSame === true ? 'muted' : ''}>
                <th scope="row">
                  {event === undefined ? (
                    label
                  ) : (
                    <button
                      type="button"
                      className="link"
                      title={isShownRun ? COMPARE_TEXT.goTo(event) : undefined}
                      onClick={() => (isShownRun ? goTo(event) : goToTime(at))}
                    >
                      {label}
                    </button>
                  )}
                </th>
                <td>{mine}</td>
                <td>{theirs}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </div>
  );
}

const sentence = (row: EventRow | null): string => (row === null ? '' : `${row.subject} ${row.text}`);

const ROWS_BY_VIEW: Readonly<Record<View, (viewModel: Comparison) => readonly Row[]>> = {
  first: ({ scripts, costs, followed }) => [
    ...listScriptRows(scripts),
    ...(costs === null ? [] : listCostRows(costs)),
    ...followed.map(({ subject, event, at, mine, theirs }) => ({
      label: subject,
      event,
      at,
      mine: mine || COMPARE_TEXT.nothing,
      theirs: theirs || COMPARE_TEXT.nothing,
    })),
  ],
  events: ({ first, narration }) =>
    [...(first === null ? [] : [first]), ...narration].map(({ mine, theirs }, i) => ({
      label: shortTimeText((mine ?? theirs)?.at ?? 0),
      event: mine?.event,
      at: mine?.at,
      mine: sentence(mine),
      theirs: sentence(theirs),
      isSame: i > 0 && mine !== null && theirs !== null,
    })),
  state: ({ fields }) =>
    fields.map(({ server, field, mine, theirs }) => ({ label: `${server} ${field}`, mine, theirs })),
  logs: ({ logs, columns }) =>
    logs.map(({ server, mine, theirs }) => ({
      label: server,
      mine: records(columns, mine, theirs),
      theirs: records(columns, theirs, mine),
    })),
};

function records(columns: readonly string[], own: readonly LogStorage[], other: readonly LogStorage[]): ReactElement[] {
  return columns.map((zxid, i) => {
    const storage = own[i] ?? 'absent';
    return (
      <span
        key={zxid}
        className={`compare-record is-${storage} ${storage === other[i] ? '' : 'is-different'}`}
        title={LOG_STORAGE_LABELS[storage]}
      >
        {zxid} <span className="hidden">{LOG_STORAGE_LABELS[storage]}</span>
      </span>
    );
  });
}

/** Which faults were needed. Each row opens its replay beside the real run. */
import type { ReactElement } from 'react';
import type { ReplayReport } from '../../../src/explain/replay/report.ts';
import { Icon } from '../../browser/icons.tsx';
import { compareWithReplay } from '../../run/compare-with-replay.ts';
import { EMBEDDED } from '../../store/embed.ts';
import { REPLAY_TEXT } from '../../text/fault-result.ts';
import './replays.css';

export function Replays({ report: { summary, rows } }: { readonly report: ReplayReport }): ReactElement {
  return (
    <section className="replays" aria-label={REPLAY_TEXT.title}>
      <p>{summary}</p>
      <ReplayRows rows={rows} />
    </section>
  );
}

/** Only the summary, until the reader asks for the rows. */
export function FoldedReplays({ report }: { readonly report: ReplayReport }): ReactElement {
  if (report.rows.length === 0) return <Replays report={report} />;
  return (
    <details className="replays-fold">
      <summary>{report.summary}</summary>
      <section className="replays" aria-label={REPLAY_TEXT.title}>
        <ReplayRows rows={report.rows} />
      </section>
    </details>
  );
}

function ReplayRows({ rows }: Pick<ReplayReport, 'rows'>): ReactElement {
  return (
    <>
      {rows.map(({ label, outcome, events, branch }) => {
        const text = (
          <span>
            <b>{label}:</b> {outcome}
          </span>
        );
        return branch === null || EMBEDDED !== null ? (
          <div key={events[0]}>{text}</div>
        ) : (
          <button key={events[0]} type="button" title={REPLAY_TEXT.compare} onClick={() => compareWithReplay(branch)}>
            {text}
            <Icon name="right" size={12} />
          </button>
        );
      })}
    </>
  );
}

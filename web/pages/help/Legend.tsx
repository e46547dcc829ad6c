/** What the workbench's shapes and colors mean. */
import type { ReactElement } from 'react';
import { Icon } from '../../browser/icons.tsx';
import { StepBadge } from '../../browser/ui/StepBadge.tsx';
import { LEGEND_SECTIONS, type LegendSample } from '../../text/legend.ts';
import './help.css';

const record = (storage: string, fill = 'none', mark?: string): ReactElement => (
  <span className="record legend-record" data-storage={storage} data-fill={fill} data-mark={mark}>
    2.3
  </span>
);
const shape = (name: string): ReactElement => <span className={`legend-${name}`} />;

const SAMPLES: Readonly<Record<LegendSample, ReactElement>> = {
  leader: <Icon name="crown" />,
  connected: shape('link'),
  session: shape('session'),
  lossy: <Icon name="wave" />,
  cut: <Icon name="cut" />,
  quorum: shape('quorum'),
  minority: shape('minority'),
  logged: record('logged'),
  fsynced: record('fsynced'),
  applied: record('fsynced', 'applied'),
  onAll: record('fsynced', 'on-all'),
  snapshot: record('snapshot', 'applied'),
  discarded: record('truncated'),
  lost: record('fsynced', 'none', 'wrong'),
  diverged: shape('diverged'),
  persistent: shape('znode'),
  ephemeral: shape('ephemeral'),
  pending: shape('pending'),
  watched: <Icon name="eye" />,
  versions: <span className="legend-server">1</span>,
  leading: shape('leading'),
  following: shape('following'),
  looking: shape('looking'),
  fault: shape('diverged'),
  step: <StepBadge step={1} />,
};

export function Legend(): ReactElement {
  return (
    <div className="help-columns">
      {LEGEND_SECTIONS.map(({ title, rows }) => (
        <section key={title}>
          <h2>{title}</h2>
          <ul className="help-list help-legend">
            {rows.map(([sample, text]) => (
              <li key={sample}>
                <span aria-hidden="true">{SAMPLES[sample]}</span>
                {text}
              </li>
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}

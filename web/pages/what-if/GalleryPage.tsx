/** What if?: a ready-made map of outages, and the built-in experiments, each with an image of its stored results. */
import { useEffect, useState, type ReactElement } from 'react';
import type { StoredResults } from '../../../src/experiment/stored-results.ts';
import { readHeaderField } from '../../../src/scenario/header.ts';
import { Icon } from '../../browser/icons.tsx';
import { builtInExperiments } from '../../run/open-experiment.ts';
import type { LibraryScenario } from '../../run/scenarios.ts';
import { addressOf } from '../../store/route.ts';
import { GALLERY_TEXT } from '../../text/what-if.ts';
import { searchWorkerCount } from '../../worker/jobs/job-client.ts';
import { openExperimentInEditor } from './draft.ts';
import { LEADING_MEASUREMENTS } from './leading-measurement.ts';
import { MapView } from './map/MapView.tsx';
import { READY_MAP } from './map/ready-map.ts';
import { changeExperiment, stopExperiment } from './run-experiment.ts';
import { ShareButton } from './ShareButton.tsx';
import { findStoredResults } from './stored-results.ts';
import { StoredPlot } from './StoredPlot.tsx';
import './gallery.css';

const FIRST = ['failover', 'ensemble-size', 'three-sites', 'large-snapshot', 'rolling-restart', 'noisy-tenant'];
/** A rough figure for one worker, with every invariant checked. */
const EVENTS_PER_SECOND = 100_000;

export function GalleryPage(): ReactElement {
  const [error, setError] = useState<string | null>(null);
  useEffect(stopExperiment, []);
  const rankOf = ({ id }: LibraryScenario): number => (FIRST.includes(id) ? FIRST.indexOf(id) : FIRST.length);
  return (
    <div className="site-page gallery-page">
      <div className="gallery-head">
        <h1 className="display">{READY_MAP.map.name}</h1>
        <ShareButton />
      </div>
      <MapView
        text={READY_MAP.text}
        error={error}
        onChange={(edit) => void changeExperiment(edit(READY_MAP.text), setError)}
        onEdit={() => void openExperimentInEditor(READY_MAP.text)}
      />
      <div className="gallery-head">
        <div>
          <h2 className="display">{GALLERY_TEXT.title}</h2>
          <p className="lede">{GALLERY_TEXT.lede}</p>
        </div>
        <a className="btn big" href={addressOf('experiment')}>
          <Icon name="plus" /> {GALLERY_TEXT.own}
        </a>
      </div>
      <ul className="gallery-cards">
        {builtInExperiments()
          .toSorted((a, b) => rankOf(a) - rankOf(b))
          .map((experiment) => (
            <Card key={experiment.id} experiment={experiment} />
          ))}
      </ul>
      <p className="muted">
        {GALLERY_TEXT.caveat}{' '}
        <a className="link" href={addressOf('docs', 'fidelity#timings')}>
          {GALLERY_TEXT.model}
        </a>
      </p>
    </div>
  );
}

function Card({ experiment: { id, title, text } }: { readonly experiment: LibraryScenario }): ReactElement {
  const results = findStoredResults(id, LEADING_MEASUREMENTS.get(title));
  return (
    <li>
      <StoredPlot id={id} title={title} className="gallery-image" />
      <h3>
        <a href={addressOf('experiment', id)}>{title}</a>
      </h3>
      <p className="muted">{readHeaderField(text, 'about')}</p>
      <p className="gallery-cost">
        <Icon name="play" size={12} /> <b>{GALLERY_TEXT.run}</b>
        <span className="muted">{results !== undefined && describeCost(results)}</span>
      </p>
    </li>
  );
}

function describeCost({ rows, events }: StoredResults): string {
  const runs = rows.flatMap(({ figures }) => figures).length;
  return GALLERY_TEXT.cost(runs, events / EVENTS_PER_SECOND / Math.min(runs, searchWorkerCount()));
}

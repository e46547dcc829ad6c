/** One experiment: its settings or its text, and its results as they arrive. */
import { lazy, Suspense, useEffect, useState, type ReactElement, type ReactNode } from 'react';
import { readHeaderField } from '../../../src/scenario/header.ts';
import { Icon } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { builtInExperiments } from '../../run/open-experiment.ts';
import { BackLink } from '../../site/BackLink.tsx';
import { addressOf } from '../../store/route.ts';
import { useStore } from '../../store/store.ts';
import { EXPERIMENT_TEXT } from '../../text/what-if.ts';
import { startsInEditor } from './draft.ts';
import { MapView } from './map/MapView.tsx';
import { Results } from './Results.tsx';
import { editExperiment, loadExperiment, useExperiment } from './run-experiment.ts';
import { Settings } from './Settings.tsx';
import { ShareButton } from './ShareButton.tsx';
import { StoredPlot } from './StoredPlot.tsx';
import './experiment.css';

const ExperimentEditor = lazy(async () => ({ default: (await import('./ExperimentEditor.tsx')).ExperimentEditor }));

export function ExperimentPage(): ReactElement {
  const wanted = useStore((state) => state.route.id);
  const { id, text, summary, isMap, error } = useExperiment();
  const [isEditorOpen, setEditorOpen] = useState(() => startsInEditor(wanted));
  const [isEverShown, setEverShown] = useState(false);
  useEffect(() => void loadExperiment(wanted), [wanted]);

  // After an edit, the old results stay until the new ones are ready, so that the focus isn't lost.
  if (id === wanted && !isEverShown) setEverShown(true);
  const builtIn = builtInExperiments().find((each) => each.id === wanted);
  const stored = builtIn && (
    <StoredPlot id={wanted} title={builtIn.title} className="experiment-stored" note={EXPERIMENT_TEXT.stored} />
  );
  if (id === null || (id !== wanted && !isEverShown)) {
    // A built-in experiment's question is known before a worker has checked its settings.
    return (
      <div className="site-page experiment-page">
        <Heading title={builtIn?.title} text={builtIn?.text ?? ''} />
        <div className="experiment-card experiment-loading">
          <output className="muted">{EXPERIMENT_TEXT.loading}</output>
          {stored}
        </div>
      </div>
    );
  }

  const hasResults = summary !== null || isMap;
  const isEditing = isEditorOpen || !hasResults;
  return (
    <div className="site-page experiment-page">
      <Heading title={isMap ? readHeaderField(text, 'name') : summary?.experiment.name} text={text}>
        {hasResults && (
          <div className="actions">
            <Button icon="code" isOn={isEditing} onPress={() => setEditorOpen(!isEditorOpen)}>
              {EXPERIMENT_TEXT.edit}
            </Button>
            <ShareButton key={id} />
          </div>
        )}
      </Heading>
      {isEditing && (
        <Suspense fallback={null}>
          <ExperimentEditor id={id} text={text} error={error} onRun={() => setEditorOpen(false)} />
        </Suspense>
      )}
      {isMap && (
        <MapView
          text={text}
          error={isEditing ? null : error}
          onChange={editExperiment}
          onEdit={() => setEditorOpen(true)}
        />
      )}
      {summary !== null && (
        <div className="experiment-columns">
          <Settings text={text} summary={summary} error={isEditing ? null : error} onEdit={() => setEditorOpen(true)} />
          <Results summary={summary} stored={text === builtIn?.text && stored} />
        </div>
      )}
    </div>
  );
}

interface HeadingProps {
  readonly title: string | undefined;
  /** The experiment's scenario. */
  readonly text: string;
  readonly children?: ReactNode;
}

function Heading({ title, text, children }: HeadingProps): ReactElement {
  return (
    <>
      <BackLink className="experiment-back" href={addressOf('experiments')}>
        <Icon name="left" size={12} /> {EXPERIMENT_TEXT.back}
      </BackLink>
      <div className="experiment-head">
        <div>
          <h1 className="display">{title || EXPERIMENT_TEXT.untitled}</h1>
          <p className="lede">{readHeaderField(text, 'about')}</p>
        </div>
        {children}
      </div>
    </>
  );
}

/** One experiment: its settings or its text, and its results as they arrive. */
import { lazy, Suspense, useEffect, useState, type ReactElement, type ReactNode } from 'react';
import { readHeaderField } from '../../../src/scenario/header.ts';
import { copyText } from '../../browser/clipboard.ts';
import { Icon } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { builtInExperiments } from '../../run/open-experiment.ts';
import { BackLink } from '../../site/BackLink.tsx';
import { addressOf } from '../../store/route.ts';
import { useStore } from '../../store/store.ts';
import { COPIED_LABEL } from '../../text/page.ts';
import { EXPERIMENT_TEXT } from '../../text/what-if.ts';
import { readExperimentDraft } from './draft.ts';
import { Results } from './Results.tsx';
import { loadExperiment, useExperiment } from './run-experiment.ts';
import { Settings } from './Settings.tsx';
import { StoredPlot } from './StoredPlot.tsx';
import './experiment.css';

const ExperimentEditor = lazy(async () => ({ default: (await import('./ExperimentEditor.tsx')).ExperimentEditor }));

export function ExperimentPage(): ReactElement {
  const wanted = useStore((state) => state.route.id);
  const { id, text, summary, error } = useExperiment();
  const [isEditorOpen, setEditorOpen] = useState(() => readExperimentDraft(wanted) !== null);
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

  const isEditing = isEditorOpen || summary === null;
  return (
    <div className="site-page experiment-page">
      <Heading title={summary?.experiment.name} text={text}>
        {summary !== null && (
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

/** The address already holds the experiment with its settings. */
function ShareButton(): ReactElement {
  const [isCopied, setCopied] = useState<boolean | null>(null);
  return (
    <Button icon={isCopied === true ? 'check' : 'link'} onPress={() => void copyText(location.href).then(setCopied)}>
      <span aria-live="polite">
        {isCopied === null ? EXPERIMENT_TEXT.share : isCopied ? COPIED_LABEL : EXPERIMENT_TEXT.notCopied}
      </span>
    </Button>
  );
}

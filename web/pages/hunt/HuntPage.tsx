/** The Hunt page: what to test, its settings, and the results. Below them is the open run's failure rate. */
import { useEffect, useRef, type ReactElement } from 'react';
import { NARROW_SCREEN_QUERY } from '../../browser/use-media.ts';
import { SegmentedControl } from '../../browser/ui/Segmented.tsx';
import { enterPage } from '../../run/address-bar.ts';
import { addressOf } from '../../store/route.ts';
import { update, useStore } from '../../store/store.ts';
import { HOW_TEXT, HUNT_TEXT, TARGET_TEXT } from '../../text/hunt.ts';
import { HUNT_TARGETS, huntFormStore, type HuntTarget } from './form-values.ts';
import './hunt.css';
import { HuntForm } from './HuntForm.tsx';
import { HuntResults } from './HuntResults.tsx';
import { huntStore } from './hunt-store.ts';
import { OnsetSection } from './OnsetSection.tsx';
import { switchTarget } from './submit-hunt.ts';
import { SweepResults } from './SweepResults.tsx';

const TARGET_OPTIONS = HUNT_TARGETS.map((id) => ({ id, label: TARGET_TEXT[id] }));

export function HuntPage(): ReactElement {
  const { target } = huntFormStore.use();
  const id = useStore((state) => state.route.id);
  const openName = useStore((state) =>
    state.invariants.first === null && state.run?.breaks.length === 0 ? undefined : state.run?.name,
  );
  useEffect(() => {
    const named = HUNT_TARGETS.find((each) => each === id);
    if (named !== undefined && named !== huntFormStore.get().target) switchTarget(named);
  }, [id]);

  return (
    <div className={`site-page hunt is-${target}`}>
      <h1 className="display">{HUNT_TEXT.title}</h1>
      <div className="hunt-targets">
        <span className="lede">{HUNT_TEXT.target}</span>
        <SegmentedControl
          label={HUNT_TEXT.target}
          options={TARGET_OPTIONS}
          value={target}
          isWide
          onChange={showTarget}
        />
      </div>
      <div className="hunt-columns">
        <HuntForm key={target} />
        <Results target={target} />
      </div>
      {openName !== undefined && (
        <>
          <h2 className="hunt-heading">{HUNT_TEXT.ofOpenRun(openName)}</h2>
          <OnsetSection />
        </>
      )}
    </div>
  );
}

/** Unlike `showPage`, this keeps the scroll position and the focus. */
function showTarget(target: HuntTarget): void {
  enterPage(addressOf('hunt', target));
  update((draft) => void (draft.route = { page: 'hunt', id: target }));
}

function Results({ target }: { readonly target: HuntTarget }): ReactElement {
  const hunt = huntStore.use();
  const element = useRef<HTMLDivElement>(null);
  const isRunning = hunt.phase === 'running';

  // On a phone, the results are below the form.
  useEffect(() => {
    if (isRunning && matchMedia(NARROW_SCREEN_QUERY).matches) element.current?.scrollIntoView({ block: 'center' });
  }, [isRunning]);

  const results = hunt.sweep === null ? <HuntResults hunt={hunt} /> : <SweepResults hunt={hunt} sweep={hunt.sweep} />;
  return (
    <div className="hunt-results" ref={element}>
      {hunt.target === target && hunt.phase !== 'idle' ? results : <Introduction target={target} />}
    </div>
  );
}

function Introduction({ target }: { readonly target: HuntTarget }): ReactElement {
  return (
    <ol className="hunt-how">
      {HOW_TEXT[target].map(([title, text], i) => (
        <li key={title}>
          <h2>
            {i + 1}. {title}
          </h2>
          <p className="muted">{text}</p>
        </li>
      ))}
    </ol>
  );
}

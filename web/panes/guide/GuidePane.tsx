/** The Guide tab: what to watch for in this scenario, what happened, and what to try next. */
import type { ReactElement } from 'react';
import { Icon } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import type { GuidePoint, RunInfo } from '../../protocol/protocol.ts';
import { performSuggestion } from '../../run/perform-action.ts';
import { goTo } from '../../run/controller.ts';
import { findScenario } from '../../run/scenarios.ts';
import { openFromLibrary } from '../../run/open-run.ts';
import { play } from '../../run/play.ts';
import { scriptPhase } from '../../run/outline.ts';
import { useStore } from '../../store/store.ts';
import { GUIDE_TAB_TEXT } from '../../text/page.ts';
import './guide.css';

export function GuidePane(): ReactElement | null {
  const run = useStore((state) => state.run);
  const isAtStart = useStore((state) => scriptPhase(state) === 'before');
  const isOver = useStore(({ outline, cursor }) => outline !== null && cursor.event >= outline.end);
  if (run === null) return null;
  return (
    <div className="guide-tab">
      <section>
        {run.ask !== null && <h3 className="guide-question">{run.ask}</h3>}
        <p>{run.about}</p>
        {isOver && run.answer !== null && <p className="guide-answer">{run.answer}</p>}
        {isAtStart && (
          <Button variant="primary" icon="play" onPress={play}>
            {GUIDE_TAB_TEXT.play}
          </Button>
        )}
      </section>
      <section>
        <h3>{isOver ? GUIDE_TAB_TEXT.happened : GUIDE_TAB_TEXT.watchFor}</h3>
        <ol>
          {run.points.map((point, i) => (
            <GuidePointView key={point.title} point={point} index={i} isOver={isOver} />
          ))}
        </ol>
      </section>
      {isOver && <NextSteps run={run} />}
    </div>
  );
}

/** Says what to watch for until the cursor has passed it, and then what happened. */
function GuidePointView({
  point,
  index,
  isOver,
}: {
  readonly point: GuidePoint;
  readonly index: number;
  readonly isOver: boolean;
}): ReactElement {
  const seen = useStore((state) => state.outline?.points[index]);
  const event = seen?.event ?? null;
  const isPast = useStore((state) => event !== null && state.cursor.event >= event);
  const title = isPast ? seen?.saw : point.title;
  return (
    <li>
      <span className={`guide-mark ${isPast ? 'guide-seen' : ''}`}>{isPast && <Icon name="check" size={11} />}</span>
      {event === null ? (
        <b>{title}</b>
      ) : (
        <button type="button" title={GUIDE_TAB_TEXT.jump} onClick={() => goTo(event)}>
          {title}
        </button>
      )}
      <p>{isPast ? seen?.why : isOver && event === null ? GUIDE_TAB_TEXT.notSeen : point.say}</p>
    </li>
  );
}

function NextSteps({ run: { tries, next } }: { readonly run: RunInfo }): ReactElement {
  const scenarios = next.flatMap((id) => findScenario(id) ?? []);
  return (
    <>
      {tries.length > 0 && (
        <section>
          <h3>{GUIDE_TAB_TEXT.tries}</h3>
          {tries.map((each) => (
            <Button key={each.text} icon="bolt" onPress={() => void performSuggestion(each)}>
              {each.text}
            </Button>
          ))}
        </section>
      )}
      {scenarios.length > 0 && (
        <section>
          <h3>{GUIDE_TAB_TEXT.next}</h3>
          {scenarios.map(({ id, title }) => (
            <Button key={id} icon="arrow" onPress={() => openFromLibrary(id)}>
              {title}
            </Button>
          ))}
        </section>
      )}
    </>
  );
}

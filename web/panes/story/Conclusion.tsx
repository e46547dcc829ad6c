/** The end of a scenario's guide: the answer to its question, what didn't happen, and what to try next. */
import type { ReactElement } from 'react';
import { Button } from '../../browser/ui/Button.tsx';
import type { RunInfo } from '../../protocol/protocol.ts';
import { openFromLibrary } from '../../run/open-run.ts';
import { performSuggestion } from '../../run/perform-action.ts';
import { countsAsLesson, findScenario } from '../../run/scenarios.ts';
import { isLeftOut } from '../../store/site-course.ts';
import { useStore } from '../../store/store.ts';
import { STORY_TEXT } from '../../text/story.ts';
import { useNames } from './use-names.ts';

export function Conclusion({ run: { answer, points, tries, next } }: { readonly run: RunInfo }): ReactElement {
  const seen = useStore(({ outline }) => outline?.points);
  const unseen = points.filter((_, i) => seen?.[i]?.event === null);
  const scenarios = next
    .flatMap((id) => findScenario(id) ?? [])
    .filter((scenario) => !countsAsLesson(scenario) || !isLeftOut(scenario.id));
  const fill = useNames();

  return (
    <div className="story-conclusion">
      {answer !== null && <p className="story-answer">{fill(answer)}</p>}
      {unseen.map(({ title }) => (
        <p key={title} className="muted">
          <b>{fill(title)}:</b> {STORY_TEXT.notSeen}
        </p>
      ))}
      {tries.length > 0 && <h4>{STORY_TEXT.tries}</h4>}
      {tries.map((each) => (
        <Button key={each.text} icon="bolt" onPress={() => void performSuggestion(each)}>
          {each.text}
        </Button>
      ))}
      {scenarios.length > 0 && <h4>{STORY_TEXT.next}</h4>}
      {scenarios.map(({ id, title }) => (
        <Button key={id} icon="arrow" onPress={() => openFromLibrary(id)}>
          {title}
        </Button>
      ))}
    </div>
  );
}

/**
 * One bar for a step about clients: how far it has played, and its faults. It counts events, because most steps take
 * almost no time.
 */
import type { ReactElement } from 'react';
import { tenthsText } from '../../../../src/text/time.ts';
import { moveCursor } from '../../../run/controller.ts';
import { replayableRange } from '../../../run/replay.ts';
import type { LessonProgress } from '../../../store/state.ts';
import { useStore } from '../../../store/store.ts';
import { EVENT_LABEL } from '../../../text/time.ts';
import { describeFaults } from '../../../text/replies.ts';
import { stepStart } from '../step-scope.ts';
import './step-bar.css';

export function StepBar({ progress }: { readonly progress: LessonProgress }): ReactElement {
  const { event, time } = useStore((state) => state.cursor);
  const changes = useStore((state) => state.lesson?.picture?.faults) ?? [];
  const begun = progress.begun.map((place) => place.event);
  const start = stepStart(begun, event);
  const from = useStore((state) => replayableRange(state)?.from) ?? start;
  const to = useStore(
    (state) => replayableRange(state)?.to ?? (progress.phase === 'running' ? state.cursor.head : state.cursor.event),
  );

  const spans = changes
    .map((change, i) => ({ ...change, end: changes[i + 1]?.event ?? Infinity }))
    .filter(({ active, end }) => active.length > 0 && end > start);
  const ongoing = changes.at(-1)?.active ?? [];
  const faults = spans.flatMap(({ active }) => active);
  const first = Math.max(from, spans[0]?.event ?? from);
  const last = Math.min(event, spans.at(-1)?.end ?? event);
  return (
    <div className="step-bar">
      <div>
        <input
          type="range"
          min={from}
          max={to}
          value={event}
          aria-label={EVENT_LABEL}
          aria-valuetext={tenthsText(time)}
          onChange={({ target }) => moveCursor({ event: Number(target.value) }, 'drag')}
        />
        {faults.length > 0 && (
          <p>
            <i style={{ flexGrow: first - from }} />
            <span style={{ flexGrow: last - first }}>{describeFaults(faults, ongoing)}</span>
            <i style={{ flexGrow: to - last }} />
          </p>
        )}
      </div>
      <span className="num">{tenthsText(time)}</span>
    </div>
  );
}

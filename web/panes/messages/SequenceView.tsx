/** The exchange that Story is at, as a sequence chart under a fixed heading. */
import { useRef, useState, type ReactElement } from 'react';
import { parseZxid } from '../../../src/base/zxid.ts';
import type { ChartLine } from '../../../src/view/sequence/lines.ts';
import { Icon } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { useSize } from '../../browser/use-size.ts';
import { goTo } from '../../run/controller.ts';
import { useHighlight } from '../../run/highlight.ts';
import { setSelection } from '../../run/select.ts';
import { OUTSIDE_FRAMES, useQuery } from '../../run/use-query.ts';
import { isRunPlaying } from '../../store/playback.ts';
import { getState, update, useStore } from '../../store/store.ts';
import { SEQUENCE_TEXT } from '../../text/messages.ts';
import type { ExchangeSpan } from '../../worker/sequence-chart.ts';
import { layOutSequence, type SequenceLayout } from './sequence-layout.ts';
import { SequenceRows } from './SequenceRows.tsx';
import { WholeRunToggle } from './Toolbar.tsx';
import './sequence.css';

/** How long a write stays during playback, in real microseconds. */
const READING_US = 2_000_000;
/** A larger ensemble's election has too many votes to go through with every frame. */
const SERVERS_PER_FRAME_MAX = 9;

export function SequenceView(): ReactElement {
  const begun = useStore((state) => (isRunPlaying(state) ? 0 : (state.pinnedExchange?.begun ?? 0)));
  const seen = useStore((state) => state.pinnedExchange?.seen ?? 0);
  const zxid = useStore(({ selection }) => (selection.kind === 'zxid' ? (parseZxid(selection.zxid) ?? 0) : 0));
  const holdUs = useStore((state) => (isRunPlaying(state) ? Math.max(1, Math.round(state.pace.factor * READING_US)) : 0));
  const isLarge = useStore(({ stage }) => stage.servers.length > SERVERS_PER_FRAME_MAX);
  // A wait grows without any event.
  const restingAt = useStore(({ playback, cursor }) => (playback.kind === 'playing' || playback.kind === 'stepping' ? -1 : cursor.time));
  const [unfolded, setUnfolded] = useState<readonly string[]>([]);
  const result = useQuery(
    'sequenceChart',
    { begun, seen, zxid, holdUs, unfolded },
    { dependsOn: `${restingAt} ${isLarge}`, ...(isLarge && OUTSIDE_FRAMES) },
  );
  const { chart = null, before = null, after = null } = result ?? {};

  const box = useRef<HTMLDivElement>(null);
  const layout = layOutSequence(chart?.lines ?? [], useSize(box).width);
  const toggle = (key: string): void => setUnfolded(unfolded.includes(key) ? unfolded.filter((each) => each !== key) : [...unfolded, key]);

  return (
    <div className="sequence" ref={box} data-picture={chart === null ? undefined : SEQUENCE_TEXT.picture}>
      <div className="sequence-heading">
        {chart !== null && <h3>{chart.title}</h3>}
        <Button variant="plain" icon="left" label={SEQUENCE_TEXT.before} isDisabled={before === null} onPress={() => show(before)} />
        <Button variant="plain" icon="right" label={SEQUENCE_TEXT.after} isDisabled={after === null} onPress={() => show(after)} />
        <p>{chart === null ? result !== undefined && SEQUENCE_TEXT.none : SEQUENCE_TEXT.summary(chart)}</p>
      </div>
      <div className="sequence-names">
        <LineNames lines={chart?.lines ?? []} layout={layout} />
        <WholeRunToggle />
      </div>
      {chart !== null && (
        <SequenceRows chart={chart} layout={layout} onGo={(event) => goWithin(chart.event, event, result?.seen ?? 0)} onToggle={toggle} />
      )}
    </div>
  );
}

function LineNames({ lines, layout }: { readonly lines: readonly ChartLine[]; readonly layout: SequenceLayout }): ReactElement {
  const selected = useHighlight().nodes;
  const known = useStore((state) => state.run?.nodes);
  return (
    <ul>
      {lines.map(({ name, nodes, role }, i) => (
        <li
          key={i}
          style={{ width: layout.widths[i] }}
          title={nodes.map((node) => known?.[node]?.name).join(', ')}
          data-part={role}
          aria-current={nodes.some((node) => selected.includes(node))}
        >
          {role === 'leader' && <Icon name="crown" size={11} />}
          <small className={role === 'leader' ? 'hidden' : undefined}>{SEQUENCE_TEXT.roles[role]}</small>
          <b>{name}</b>
        </li>
      ))}
    </ul>
  );
}

function goWithin(begun: number, event: number, seen: number): void {
  update((draft) => void (draft.pinnedExchange = { begun, seen }));
  goTo(event);
}

/** Moves the cursor to an exchange's last message, so that the other panes show it too. */
function show(span: ExchangeSpan | null): void {
  if (span === null) return;
  if (getState().selection.kind === 'zxid') setSelection({ kind: 'event' });
  goWithin(span.begun, span.end, span.end);
}

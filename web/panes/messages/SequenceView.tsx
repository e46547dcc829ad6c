/** An exchange as a sequence chart: its heading, the names of its lines, and its rows. */
import { useRef, type ReactElement, type ReactNode } from 'react';
import { parseZxid } from '../../../src/base/zxid.ts';
import type { ChartLine } from '../../../src/view/sequence/lines.ts';
import type { SequenceChart } from '../../../src/view/sequence/view-model.ts';
import { Icon } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { useSize } from '../../browser/use-size.ts';
import { useHighlight } from '../../run/highlight.ts';
import { setSelection } from '../../run/select.ts';
import { goWithin } from '../../run/show-exchange.ts';
import { getState, useStore } from '../../store/store.ts';
import { SAVE_LETTERS, SEQUENCE_TEXT } from '../../text/messages.ts';
import type { ExchangeSpan } from '../../worker/sequence-chart.ts';
import { layOutSequence, type SequenceLayout } from '../../../src/view/sequence/layout.ts';
import { SequenceRows } from './SequenceRows.tsx';
import { useChart, type LiveChart } from './use-chart.ts';
import './sequence.css';

/** The selected write, or else the exchange at the cursor, with arrows to its neighbors. */
export function CursorChart({ inside }: Pick<Props, 'inside'>): ReactElement {
  const live = useChart({
    zxid: useStore(({ selection }) => (selection.kind === 'zxid' ? (parseZxid(selection.zxid) ?? 0) : 0)),
  });
  const { before = null, after = null } = live.result ?? {};
  return (
    <SequenceView {...live} inside={inside}>
      <Button
        variant="plain"
        icon="left"
        label={SEQUENCE_TEXT.before}
        isDisabled={before === null}
        onPress={() => show(before)}
      />
      <Button
        variant="plain"
        icon="right"
        label={SEQUENCE_TEXT.after}
        isDisabled={after === null}
        onPress={() => show(after)}
      />
    </SequenceView>
  );
}

interface Props extends LiveChart {
  /** Without it, the chart fills a pane of its own. */
  readonly inside?: 'story' | 'inspect' | undefined;
  /** The first event of the row in Story that it opens from. */
  readonly first?: number;
  /** Must change whenever the room that's left for it may have grown. */
  readonly surroundings?: string;
  /** They go beside the title. */
  readonly children?: ReactNode;
}

export function SequenceView({ result, toggle, inside, first, surroundings = '', children }: Props): ReactElement {
  const { chart = null, seen = 0 } = result ?? {};
  const box = useRef<HTMLDivElement>(null);
  const { width } = useSize(box);
  const layout = layOutSequence(chart?.lines ?? [], width);
  const go = (event: number): void => {
    if (chart !== null) {
      goWithin(
        { begun: chart.event, first: first ?? chart.event, seen, events: chart.rows.map((row) => row.event) },
        event,
      );
    }
  };

  return (
    <div
      className="sequence"
      ref={box}
      data-inside={inside}
      data-picture={chart === null ? undefined : SEQUENCE_TEXT.picture}
    >
      <div className="sequence-heading">
        {chart !== null && <h3>{chart.title}</h3>}
        {children}
        <p>{chart === null ? result !== undefined && SEQUENCE_TEXT.none : SEQUENCE_TEXT.summary(chart)}</p>
      </div>
      {chart !== null && (
        <>
          <div className="sequence-names">
            <LineNames lines={chart.lines} layout={layout} />
            <p className="sequence-key" aria-hidden="true">
              {layout.hasSymbols && <SymbolKey lines={chart.lines} />}
              {chart.kind === 'takeover' || chart.kind === 'rejoin' ? <JoinKey rows={chart.rows} /> : <BarKey />}
            </p>
          </div>
          <SequenceRows
            chart={chart}
            layout={layout}
            surroundings={surroundings}
            mayHide={inside === 'story'}
            onGo={go}
            onToggle={toggle}
          />
        </>
      )}
    </div>
  );
}

function SymbolKey({ lines }: Pick<SequenceChart, 'lines'>): ReactElement[] {
  const roles = new Set(lines.map(({ role }) => role).filter((role) => SEQUENCE_TEXT.symbols[role] !== ''));
  return [...roles].map((role) => (
    <span key={role}>
      {SEQUENCE_TEXT.symbols[role]} {SEQUENCE_TEXT.roles[role]}
    </span>
  ));
}

/** The stylesheet hides the entries that the rows on screen don't need. */
function JoinKey({ rows }: Pick<SequenceChart, 'rows'>): ReactElement {
  const kinds = new Set(rows.flatMap(({ saves }) => saves.map(({ kind }) => kind)));
  return (
    <>
      <span data-key="straggler">○ {SEQUENCE_TEXT.straggler}</span>
      {[...kinds].map((kind) => (
        <span key={kind} title={kind} data-key="save">
          <b>{SAVE_LETTERS[kind]}</b> {SEQUENCE_TEXT.saves[kind]}
        </span>
      ))}
    </>
  );
}

function BarKey(): ReactElement {
  return (
    <>
      <i /> {SEQUENCE_TEXT.logged} <i data-state="applied" /> {SEQUENCE_TEXT.applied}
    </>
  );
}

function LineNames({
  lines,
  layout,
}: {
  readonly lines: readonly ChartLine[];
  readonly layout: SequenceLayout;
}): ReactElement {
  const selected = useHighlight().nodes;
  const known = useStore((state) => state.run?.nodes);
  return (
    <ul>
      {lines.map(({ name, nodes, role }, i) => (
        <li
          key={i}
          style={{ width: layout.widths[i] }}
          title={`${nodes.map((node) => known?.[node]?.name).join(', ')}${layout.hasSymbols ? ` ${SEQUENCE_TEXT.roles[role]}` : ''}`.trim()}
          data-part={role}
          aria-current={nodes.some((node) => selected.includes(node))}
        >
          {role === 'leader' && <Icon name="crown" size={11} />}
          {layout.hasSymbols && <small aria-hidden="true">{SEQUENCE_TEXT.symbols[role]}</small>}
          <small className={role === 'leader' || layout.hasSymbols ? 'hidden' : undefined}>
            {SEQUENCE_TEXT.roles[role]}
          </small>
          <b aria-hidden={layout.headings[i] !== name || undefined}>{layout.headings[i]}</b>
          {layout.headings[i] !== name && <span className="hidden">{name}</span>}
        </li>
      ))}
    </ul>
  );
}

/** Moves the cursor to an exchange's last message, so that the other panes show it too. */
function show(span: ExchangeSpan | null): void {
  if (span === null) return;
  if (getState().selection.kind === 'zxid') setSelection({ kind: 'event' });
  goWithin({ begun: span.begun, first: span.begun, seen: span.end, events: [span.end] }, span.end);
}

/**
 * The sides of a partition: a panel behind each, and the barrier between them, which heals the network when it's
 * clicked.
 */
import { use, type CSSProperties, type MouseEvent, type ReactElement } from 'react';
import { boxStyle } from '../../../robots/geometry.ts';
import { BARRIER_TEXT, partitionSideCaption } from '../../../text/ensemble.ts';
import { classNames, HealContext, type SceneView } from './context.tsx';
import './sides.css';

/** Average width of a character, in pixels. A header without room leaves out the count of the side's servers. */
const CHARACTER = 6.9;
const HEADER_PADDING = 14;

export function SidePanels({ view: { stage, layout } }: { readonly view: SceneView }): ReactElement {
  return (
    <>
      {layout.sides.map(({ side, servers, box }) => {
        const count = servers.length === 0 ? undefined : stage.sides[side];
        const [title, detail] = count === undefined ? [BARRIER_TEXT.noServers, ''] : partitionSideCaption(count);
        return (
          <p
            key={side}
            className={classNames('scene-side', count?.hasQuorum === true && 'has-quorum')}
            style={boxStyle(box)}
          >
            <b>{title}</b> {box.width >= HEADER_PADDING + CHARACTER * (title + detail).length && detail}
          </p>
        );
      })}
      {layout.barriers.map((box, i) => (
        <Barrier key={i} style={boxStyle(box)} isFirst={i === 0} />
      ))}
    </>
  );
}

/**
 * With more than two sides, the barrier has several stretches. Each can be clicked, but only the first has a label and
 * a tab stop.
 */
export function Barrier({
  style,
  isFirst,
}: {
  readonly style?: CSSProperties;
  readonly isFirst: boolean;
}): ReactElement {
  const onHeal = use(HealContext);
  return (
    <div
      className={classNames('barrier', onHeal !== null && 'can-heal')}
      style={style}
      role="presentation"
      onClick={onHeal ?? undefined}
    >
      {isFirst && onHeal !== null && (
        <button type="button" className="btn" aria-label={BARRIER_TEXT.label} onClick={keepFocusOnStage}>
          {BARRIER_TEXT.heal}
        </button>
      )}
    </div>
  );
}

/** The button is about to disappear, which would send the keyboard back to the top of the page. */
function keepFocusOnStage({ detail: clicks, currentTarget }: MouseEvent): void {
  if (clicks === 0) currentTarget.closest('.live-scene')?.querySelector<HTMLElement>('[data-nodes]')?.focus();
}

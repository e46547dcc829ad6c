/** Lets the user drag a box around nodes to select them. */
import { useEffect, useState, type RefObject } from 'react';
import { getState } from '../../store/store.ts';
import { selectNodes } from './actions.ts';
import { boxContains, type Box } from '../../robots/geometry.ts';

/** Pixels that the pointer may move before a click becomes a drag. */
const DRAG_THRESHOLD = 5;

/** Returns the box while it's being dragged, relative to the element. On a touch screen, dragging scrolls instead. */
export function useBoxSelection(ref: RefObject<HTMLElement | null>): Box | null {
  const [box, setBox] = useState<Box | null>(null);
  useEffect(() => {
    const stage = ref.current;
    if (stage === null) return undefined;

    const listening = new AbortController();
    const options = { signal: listening.signal };
    let start: PointerEvent | null = null;
    let dragged: Box | null = null;
    const onDown = (event: PointerEvent): void => {
      const isOnButton = event.target instanceof Element && event.target.closest('button') !== null;
      start = event.button !== 0 || event.pointerType === 'touch' || isOnButton ? null : event;
    };

    const onMove = ({ x, y, pointerId, buttons }: PointerEvent): void => {
      if (
        start === null ||
        buttons === 0 ||
        (dragged === null && Math.hypot(x - start.x, y - start.y) < DRAG_THRESHOLD)
      ) {
        return;
      }

      // Capture the pointer, so that releasing it doesn't click the link on which the drag began.
      stage.setPointerCapture(pointerId);
      dragged = {
        x: (x + start.x) / 2,
        y: (y + start.y) / 2,
        width: Math.abs(x - start.x),
        height: Math.abs(y - start.y),
      };

      const { left, top } = stage.getBoundingClientRect();
      setBox({ ...dragged, x: dragged.x - left, y: dragged.y - top });
    };

    const onUp = ({ shiftKey }: PointerEvent): void => {
      if (start !== null) {
        selectNodes([
          ...(shiftKey ? getState().markedNodes : []),
          ...(dragged === null ? [] : nodesWithin(stage, dragged)),
        ]);
      }
      start = dragged = null;
      setBox(null);
    };

    stage.addEventListener('pointerdown', onDown, options);
    stage.addEventListener('pointermove', onMove, options);
    stage.addEventListener('pointerup', onUp, options);
    stage.addEventListener('pointercancel', onUp, options);
    return () => listening.abort();
  }, [ref]);
  return box;
}

function nodesWithin(stage: HTMLElement, box: Box): number[] {
  return [...stage.querySelectorAll('[data-nodes]')].flatMap((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return boxContains(box, { x: x + width / 2, y: y + height / 2 })
      ? (element.getAttribute('data-nodes') ?? '').split(',').map(Number)
      : [];
  });
}

/** Decides which lines and arrows of the diagrams belong to the workbench's selection. */
import type { Highlight } from '../../run/highlight.ts';

/** A selected link or message has two nodes, and highlights the arrows between them. */
export function isSelectedArrow(
  { nodes, zxid: selection }: Highlight,
  from: number,
  to: number,
  zxid: number,
): boolean {
  return selection === null
    ? nodes.length === 2 && nodes.includes(from) && nodes.includes(to)
    : zxid > 0 && zxid === selection;
}

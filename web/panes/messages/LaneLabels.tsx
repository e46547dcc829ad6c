/** Names of the nodes beside their lines. A click selects the node. */
import type { ReactElement } from 'react';
import { SPACE_TIME_TEXT } from '../../text/messages.ts';
import type { LanePositions } from './geometry.ts';

interface Props {
  readonly names: readonly string[];
  readonly lanes: LanePositions;
  readonly selection: readonly number[];
  readonly onChoose: (node: number) => void;
}

export function LaneLabels({ names, lanes, selection, onChoose }: Props): ReactElement {
  return (
    <ul className="line-names" aria-label={SPACE_TIME_TEXT.lines} style={{ height: lanes.height }}>
      {names.map((name, node) => {
        const y = lanes.lines[node] ?? -1;
        if (y === -1) return null;
        return (
          <li key={name} style={{ top: y }}>
            <button
              type="button"
              className="plain"
              aria-current={selection.includes(node)}
              onClick={() => onChoose(node)}
            >
              {name}
            </button>
          </li>
        );
      })}
    </ul>
  );
}

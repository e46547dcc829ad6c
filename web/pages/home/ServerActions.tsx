/** Buttons for the actions on a server. They appear below it, or at the bottom of the screen on a phone. */
import { useEffect, useRef, type ReactElement } from 'react';
import { SERVER_ACTION_LABELS, HOME_TEXT } from '../../text/home.ts';
import { serverPosition } from './layout.ts';
import { isServerIsolated } from './server-status.ts';
import { performHomeAction } from './game.ts';
import type { HomeSceneProps } from './scene-props.ts';
import { ActionIcon } from './icons.tsx';

interface Props extends HomeSceneProps {
  readonly name: string;
  /** True if the visitor opened the buttons, false if the page did. In the first case, the first button gets the focus. */
  readonly isRequested: boolean;
  readonly onDone: () => void;
}

/** Half the width of the button row, in pixels. It keeps the row inside the diagram, whose left edge would clip it. */
const HALF_WIDTH = 150;

export function ServerActions({ step, layout, name, isRequested, onDone }: Props): ReactElement {
  const group = useRef<HTMLFieldSetElement>(null);
  useEffect(() => {
    if (isRequested) group.current?.querySelector('button')?.focus({ preventScroll: true });
  }, [isRequested]);

  const server = step.moment.servers.find((each) => each.name === name);
  const { x, y } = serverPosition(layout, name);
  return (
    <fieldset
      className="front-hand"
      aria-label={HOME_TEXT.whatHappensTo(name)}
      ref={group}
      style={layout.isNarrow ? {} : { left: Math.max(x, HALF_WIDTH), top: y + layout.height / 2 + 6 }}
    >
      <b>{name}</b>
      {availableActions(server?.power === 'on', isServerIsolated(step.moment, name)).map((each) => (
        <button
          key={each}
          type="button"
          onClick={() => {
            onDone();
            void performHomeAction({ act: each, of: [name] });
          }}
        >
          <ActionIcon name={each} />
          {SERVER_ACTION_LABELS[each]}
        </button>
      ))}
    </fieldset>
  );
}

function availableActions(isOn: boolean, isAlone: boolean): readonly (keyof typeof SERVER_ACTION_LABELS)[] {
  if (!isOn) return ['wake', 'wipe'];
  return isAlone ? ['mend', 'kill', 'unplug', 'wipe'] : ['kill', 'cut-off', 'unplug', 'wipe'];
}

/** Translates the selection into what a pane should highlight. */
import { useMemo } from 'react';
import { parseZxid, type Zxid } from '../../src/base/zxid.ts';
import type { StepFocus } from '../../src/view/live/steps.ts';
import { hexText } from '../../src/zookeeper/server/config/java-text.ts';
import type { State } from '../store/state.ts';
import { useStore } from '../store/store.ts';

export interface Highlight {
  /** Selected servers and clients. A link or a message selects both of its ends. */
  readonly nodes: readonly number[];
  /** Name of the selected client; otherwise null. */
  readonly client: string | null;
  readonly path: string | null;
  readonly zxid: Zxid | null;
}

function nodesOf({ selection, stage }: State): readonly number[] {
  switch (selection.kind) {
    case 'server':
    case 'client':
      return [selection.node];
    case 'link':
      return [selection.a, selection.b];
    case 'session':
      return stage.clients.flatMap(({ node, session }) => (session === hexText(selection.id) ? [node] : []));
    case 'message':
      return stage.messages.flatMap(({ link, direction, n, from, to }) =>
        link === selection.link && direction === selection.direction && n === selection.n ? [from, to] : [],
      );
    default:
      return [];
  }
}

export function selectedZxid(selection: State['selection']): Zxid | null {
  return selection.kind === 'zxid' ? parseZxid(selection.zxid) : null;
}

/**
 * What the current step is about. Playback marks only the steps that it pauses for, and the user's own selection comes
 * first.
 */
export function stepFocus({ playback, pace, live, selection, lessonProgress }: State): StepFocus | undefined {
  if ((selection.kind !== 'event' && selection.kind !== 'invariants') || lessonProgress !== null) return undefined;
  return (playback.kind === 'playing' ? pace.step : live.progress.current)?.focus;
}

export function useHighlight(): Highlight {
  const selection = useStore((state) => state.selection);
  // The selector returns a string, because a new array on every frame would render the pane again.
  const nodes = useStore((state) => nodesOf(state).join());
  const client = useStore((state) => state.stage.clients.find(({ node }) => String(node) === nodes)?.name ?? null);
  return useMemo(
    () => ({
      nodes: nodes === '' ? [] : nodes.split(',').map(Number),
      client,
      path: selection.kind === 'znode' ? selection.path : null,
      zxid: selectedZxid(selection),
    }),
    [selection, nodes, client],
  );
}

/** The script continues right after a `restart`, so a rolling restart without a wait takes its servers down together. */

import { affectedNodes } from '../../actions/line.ts';
import { isUp } from '../../actions/server-ref.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { EnteredLine } from './script-account.ts';
import { lineAfter, type RunWarning } from './warning.ts';

/** Call this when a line has ended. `previous` is the last line that acted before it. */
export function overlappingRestartWarning(
  ensemble: Ensemble,
  current: EnteredLine,
  previous: EnteredLine | null,
): RunWarning | null {
  if (current.line.verb !== 'restart' || previous?.line.verb !== 'restart') return null;
  // Different changes need separate lines even if they're meant to happen together.
  if (changeOf(current) !== changeOf(previous)) return null;

  const nodesOf = ({ acted }: EnteredLine): number[] =>
    affectedNodes(
      ensemble,
      acted.flatMap(({ action, applied }) => (applied ? action : [])),
    );

  const earlier = nodesOf(previous).filter((node) => !nodesOf(current).includes(node));
  if (!earlier.some((node) => previous.at === ensemble.world.now || !isUp(ensemble, node))) return null;

  const advice =
    'For a rolling restart, add "until: all serving" after each restart. To restart servers together, name them in one line';
  return {
    kind: 'too-early',
    text: `"${current.line.text}" began before the previous server was back. ${advice}`,
    place: current.line.place,
    advisedLines: [lineAfter(previous.line, 'until: all serving')],
  };
}

function changeOf({ acted }: EnteredLine): string {
  return JSON.stringify({ ...acted[0]?.action, node: null });
}

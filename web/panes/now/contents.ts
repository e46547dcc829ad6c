/** What the Now tab shows. The caption asks too, so that it doesn't repeat it. */
import type { Step } from '../../../src/view/live/steps.ts';
import type { State } from '../../store/state.ts';
import { showsDemonstration, isPaneVisible } from '../../store/visible-panes.ts';
import { stepText } from '../../text/steps.ts';
import { openResultOf } from '../result/ResultCards.tsx';

/** A loop has elections without end, and its card says why. */
export function shownPhase({ live }: State): Step | null {
  return live.loop === null ? live.progress.phase : null;
}

export function showsCard(state: State): boolean {
  return shownPhase(state) === null && openResultOf(state) !== null;
}

/** The sentence that Now marks as current, or ''. It's no use to a reader if a card crowds it, or if traffic scrolls it away. */
export function markedSentence(state: State): string {
  const { current, rows } = state.live.progress;
  if (current === null || !isPaneVisible(state, 'now') || showsCard(state)) return '';
  if (rows.some(({ first, isSetup }) => isSetup && first === current.sequence.first)) return '';
  return state.isPlaying && !showsDemonstration(state) ? '' : stepText(current.facts, false, state.run);
}

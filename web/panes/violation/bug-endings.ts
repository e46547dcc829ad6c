/** What the end of a story says about each bug that's to blame. */
import { findMutation } from '../../../src/mutations/catalog.ts';
import { describeBug } from '../../run/bug-description.ts';
import type { State } from '../../store/state.ts';

interface Ending {
  readonly id: string;
  readonly title: string;
  /** Null in any run but the bug's own scenario, whose servers and faults it describes. */
  readonly symptom: string | null;
  readonly fix: string;
}

/** `text` is the open scenario. An edit or a click makes it another run than the one that a bug's description tells. */
export function listBugEndings(ids: readonly string[], text: string, clicks: State['clicks']): Ending[] {
  const endings = ids
    .flatMap((id) => findMutation(id) ?? [])
    .map(describeBug)
    .map(({ entry, scenario, symptom, fix }) => ({
      id: entry.id,
      title: entry.title,
      symptom: scenario?.text === text && clicks.length === 0 ? symptom : null,
      fix,
    }));

  const own = endings.filter(({ symptom }) => symptom !== null);
  return own.length > 0 ? own : endings;
}

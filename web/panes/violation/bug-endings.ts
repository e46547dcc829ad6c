/** What the end of a story says about each bug that's to blame. */
import { findMutation } from '../../../src/mutations/catalog.ts';
import { describeBug } from '../../run/bug-description.ts';

interface Ending {
  readonly id: string;
  readonly title: string;
  /** Null in any run but the bug's own scenario, whose servers and faults it describes. */
  readonly symptom: string | null;
  readonly fix: string;
}

/** `about` is the open scenario's description. */
export function listBugEndings(ids: readonly string[], about: string): Ending[] {
  const endings = ids
    .flatMap((id) => findMutation(id) ?? [])
    .map(describeBug)
    .map(({ entry, symptom, fix }) => ({
      id: entry.id,
      title: entry.title,
      symptom: entry.symptom === about.trim() ? symptom : null,
      fix,
    }));

  const own = endings.filter(({ symptom }) => symptom !== null);
  return own.length > 0 ? own : endings;
}

/** The lines of an application's code that matter at the cursor. */
import { programStateAt } from '../../src/ensemble/with-program.ts';
import type { SourceLine } from '../../src/programs/program.ts';
import type { Session } from './session.ts';

export interface CodeMark extends SourceLine {
  readonly client: string;
  readonly isViolation: boolean;
}

/** Returns the line of a violation, and each process's latest unfinished `await` in each file. */
export function listCodeMarks({ cursor: { ensemble, monitor } }: Session): CodeMark[] {
  const violated = monitor.checker.violations.flatMap(({ property, operands }) =>
    property === 'I-APP' && 'place' in operands && operands.place !== null
      ? [{ ...operands.place, client: operands.client, isViolation: true }]
      : [],
  );
  const waiting = ensemble.clients.flatMap(({ name, node }) => {
    const lines = programStateAt(ensemble.world, node)?.waitsAt ?? [];
    const latest = lines.filter((each) => each === lines.find(({ file }) => file === each.file));
    return latest.map((place) => ({ ...place, client: name, isViolation: false }));
  });
  return [...violated, ...waiting];
}

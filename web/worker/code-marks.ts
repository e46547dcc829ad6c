/** The lines of an application's code that matter at the cursor. */
import { programStateAt } from '../../src/ensemble/with-program.ts';
import type { SourceLine } from '../../src/programs/program.ts';
import type { Session } from './session.ts';
import { describeOpenWarning } from '../../src/simulation/warnings/program-warnings.ts';
import { formatWarning, programWarning } from '../../src/simulation/warnings/warning.ts';

export interface CodeMark extends SourceLine {
  readonly client: string;
  readonly isViolation: boolean;
  readonly warning?: string;
}

/** Returns the lines of violations and warnings, and each process's latest unfinished `await` in each file. */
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

  const isViolated = (place: SourceLine): boolean =>
    violated.some(({ file, line }) => file === place.file && line === place.line);
  const warned = monitor.outcome.account.programWarnings.flatMap((each) =>
    each.place === null || isViolated(each.place)
      ? []
      : {
          ...each.place,
          client: each.who,
          isViolation: false,
          warning: formatWarning(programWarning(describeOpenWarning(each))),
        },
  );

  return [...violated, ...warned, ...waiting];
}

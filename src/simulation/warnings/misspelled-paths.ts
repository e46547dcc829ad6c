/**
 * Warns of a condition that passes only because its path is misspelled. One that needs the znode to exist is refused
 * before the run.
 */

import { closestMatch } from '../../base/text.ts';
import { affirmed, parseCondition } from '../../scenario/condition.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { isKnownPath, isTreeScripted, scenarioPaths } from '../../scenario/paths.ts';
import { runsPrograms } from '../../scenario/programs/client-programs.ts';
import { listWrittenConditions } from './misread-values.ts';
import type { RunWarning } from './warning.ts';

/** Shorter paths, such as /a and /b, are all alike. */
const LENGTH_MIN = 5;

export function misspelledPathWarnings(scenario: Scenario): RunWarning[] {
  const { document, lines } = scenario;
  if (runsPrograms(document) || !isTreeScripted(document, lines)) return [];

  const created = scenarioPaths(document, lines);
  return listWrittenConditions(scenario).flatMap(({ text, place }) => {
    const path = findUncheckedPath(text);
    if (path === null || path.length < LENGTH_MIN || path.includes('$') || isKnownPath(path, created)) return [];

    // A script that reads or watches the path means it.
    const isUsed = lines.some((line) => line.verb === 'operation' && line.text.split(' ').includes(path));
    const near = isUsed
      ? null
      : closestMatch(
          path,
          created.filter((each) => !isRelative(each, path)),
        );
    if (near === null) return [];

    return {
      kind: 'misread',
      text: `no script line creates ${path}, so "${text}" tests nothing. Did you mean ${near}?`,
      place,
    };
  });
}

function findUncheckedPath(text: string): string | null {
  const parsed = / (?:received|missing|exist) /.test(text) ? parseCondition(text) : null;
  const condition = parsed && affirmed(parsed);
  return condition?.is === 'received' || condition?.is === 'node' ? condition.path : null;
}

/** Whether two paths differ in a way that's no typo: only in their numbers or single letters, or in their depth. */
function isRelative(a: string, b: string): boolean {
  const withoutLabels = (path: string): string => path.replaceAll(/[\d*]|\b[a-z]\b/g, '');
  return withoutLabels(a) === withoutLabels(b) || a.split('/').length !== b.split('/').length;
}

/** Adapts a lab's handout to the student's language and to a variant's points. */

import { joinWithAnd, pluralize } from '../../base/english.ts';
import { isApplicationLab, isCodeLab, isProgramLab, starterFileName, type Lab } from '../lab.ts';
import { findLab } from '../labs.ts';
import type { LoadedLab } from './load.ts';

/** A link from docs/labs to a lesson's or a pitfall's file, which a student doesn't have. */
const SCENARIO_LINK = /\]\((?:\.\.\/)+scenarios\/((?:lessons|pitfalls)\/[\w-]+)\.yaml\)/g;
const MANUAL_LINK = /\]\(\.\.\/\.\.\/(glossary|reference\/[\w-]+)\.md\)/g;

/**
 * `file` is the one that the student edits. Lessons and the manual open in the web UI at `siteUrl`, which is empty
 * inside that UI.
 */
export function adaptHandout(lab: LoadedLab, file: string, siteUrl = ''): string {
  const base = findLab(lab.id) ?? lab;
  const text = (lab.files['handout.md'] ?? '')
    .replaceAll(starterFileName(base), file)
    .replaceAll(starterFileName(lab), file)
    .replaceAll(SCENARIO_LINK, `](${siteUrl}#s=$1)`)
    .replaceAll(MANUAL_LINK, `](${siteUrl}#docs=$1)`);
  if (!lab.inheritsHandout || describePoints(lab) === describePoints(base)) return text;
  return text.replace(
    '\n',
    `\n\n**This assignment gives ${describePoints(lab)}.** That overrides the handout's figures.\n`,
  );
}

function describePoints(lab: Lab): string {
  if (isProgramLab(lab)) {
    return joinWithAnd(lab.steps.map(({ step, points }) => `${pluralize(points, 'point')} for step ${step}`));
  }
  if (!isCodeLab(lab) && !isApplicationLab(lab)) return '';
  return `${pluralize(lab.points.public, 'point')} for the public scenarios and ${lab.points.hidden} for the hidden runs`;
}

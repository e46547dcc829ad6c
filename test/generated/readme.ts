// The README's figures. Each is on a marked line, and comes from the saved measurements or from the page that records it.

import { readdirSync, readFileSync } from 'node:fs';
import { formatCount, pluralize } from '../../src/base/english.ts';
import { MUTATIONS } from '../../src/mutations/catalog.ts';
import { isHarmful } from '../../src/mutations/mutation.ts';
import { countPlanted, findingSeeds } from './benchmarks.ts';
import type { Measurements } from './measurements.ts';

/** The folders whose scenarios docs/fidelity.md repeats with a real server. */
const COMPARED_FOLDERS = ['basics', 'failures', 'services'];

export function readmeWithFigures(readme: string, measured: Measurements, fidelity = readFileSync('docs/fidelity.md', 'utf8')): string {
  const lines = { fidelity: fidelityLine(fidelity), 'real bugs': realBugsLine(), hunts: huntsLine(measured), alarms: alarmsLine(measured) };
  return Object.entries(lines).reduce((text, [name, line]) => {
    const mark = `<!-- generated: ${name} -->`;
    if (!text.includes(mark)) throw new Error(`README.md has no line with ${mark}`);
    return text.replace(new RegExp(`^.*${mark}$`, 'm'), `${line} ${mark}`);
  }, readme);
}

function fidelityLine(fidelity: string): string {
  const [, asModel, asPreset, different] = /^\| s1, usually a follower \| (\d+) \| (\d+) \| (\d+) /m.exec(fidelity)!.map(Number);
  const same = asModel! + asPreset!;
  const candidates = COMPARED_FOLDERS.flatMap((folder) => readdirSync(`scenarios/${folder}`)).length;
  const [, shown, attributed] = /shown (\d+) of the \[(\d+) bugs/.exec(fidelity)!;
  return (
    `Of ${candidates} scenarios, ${same + different!} [were compared](docs/fidelity.md) with a real 3.9.4 server in the ensemble, and ${same} ended as predicted for that release. ` +
    `Real servers have shown ${shown} of the ${attributed} bugs that Zablab attributes to releases.`
  );
}

function huntsLine(measured: Measurements): string {
  const { catalog, planted } = measured;
  return (
    `The catalog has ${MUTATIONS.length} bugs. In a CPU minute per bug, ${catalog.version}'s [hunts found](docs/benchmarks.md#hunts) ` +
    `${findingSeeds(catalog).length} of its ${catalog.hunts.length} that violate an invariant, and ${countPlanted(measured, 'found')} of ${planted.bugs.length} that a language model planted. ` +
    'Those bugs shaped the hunts, so expect them to miss more of yours. No hunt can prove that no bug is left.'
  );
}

/** The widest range of seeds is the one that was drawn after the last change. */
function alarmsLine({ speed, alarms }: Measurements): string {
  const [widest] = alarms.hunts.filter(({ target }) => target === 'fixed').toSorted((a, b) => b.last - b.first - (a.last - a.first));
  const seeds = widest!.last - widest!.first + 1;
  return (
    `A default hunt tries about ${firstMinuteSeeds(speed)} seeds in its minute on ${speed.machine.cores} cores. ` +
    `On ${alarms.version}'s \`fixed\`, ${formatCount(seeds)} fresh seeds raised ${pluralize(widest!.alarms, 'alarm')} that no known bug explains.`
  );
}

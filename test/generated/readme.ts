// The README's figures. Each is on a marked line, and comes from the saved measurements or from the page that records it.

import { readdirSync, readFileSync } from 'node:fs';
import { formatCount, pluralize } from '../../src/base/english.ts';
import { MUTATIONS } from '../../src/mutations/catalog.ts';
import { isHarmful } from '../../src/mutations/mutation.ts';
import { countPlanted, findingSeeds } from './benchmarks.ts';
import { countBugs } from './bug-evidence.ts';
import { RELEASE_BUGS } from './bug-observations.ts';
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
  const compared = same + different!;
  const candidates = COMPARED_FOLDERS.flatMap((folder) => readdirSync(`scenarios/${folder}`)).length;
  const [, replies] = /^\| 3\.8\.0 .*? (\d+ of \d+)/m.exec(fidelity)!;
  return (
    `Zablab and a real ZooKeeper 3.8.0 give the same replies to ${replies} sequences of requests. We also [repeated](docs/fidelity.md) ` +
    `${compared} scenarios with a real 3.9.4 server in the ensemble, and ${different === 0 ? 'all' : same} ended as predicted for that release. ` +
    `Another ${candidates - compared} weren't compared.`
  );
}

function realBugsLine(): string {
  const bugs = MUTATIONS.filter(isHarmful).length;
  return `Its catalog has ${bugs} known and invented bugs. It attributes ${RELEASE_BUGS.length} to ZooKeeper's releases, and real servers [have shown](docs/bug-evidence.md) ${countBugs('reproduced')} of those.`;
}

function huntsLine(measured: Measurements): string {
  const { catalog, planted } = measured;
  return (
    `Given a CPU minute per bug, Zablab ${catalog.version} [found](docs/benchmarks.md#hunts) ${findingSeeds(catalog).length} of the ${catalog.hunts.length} cataloged bugs that break a guarantee, ` +
    `and ${countPlanted(measured, 'found')} of ${planted.bugs.length} that a language model planted. We tuned the hunts on those bugs, so expect a lower rate on yours.`
  );
}

function alarmsLine({ alarms }: Measurements): string {
  const hunts = alarms.hunts.filter(({ target }) => target === 'fixed');
  const seeds = hunts.reduce((sum, { first, last }) => sum + last - first + 1, 0);
  const count = hunts.reduce((sum, hunt) => sum + hunt.alarms, 0);
  return `With every known fix, ${formatCount(seeds)} random runs showed [${pluralize(count, 'violation')}](docs/benchmarks.md#hunts). No hunt can prove that no bug is left.`;
}

// The Zab page links each condition to its bugs, real ones first.

import { WAIVERS } from '../../scripts/specification/failing-runs.ts';
import { MUTATIONS } from '../../src/mutations/catalog.ts';
import { bugScenarioId, makeBugCatalogEntry } from '../../src/text/bugs/entry.ts';
import { checkBugScenarios } from '../spec/support.ts';

const BEST_KNOWN = ['ZOOKEEPER-4643', 'ZOOKEEPER-962', 'ZOOKEEPER-3642', 'ZOOKEEPER-4925', 'commit-with-minority'];

export const ZAB_BUGS_FILE = 'web/pages/zab/bugs.generated.json';

export function bugsByCondition(rows = checkBugScenarios()): object {
  const byCondition = [...WAIVERS].map(([id, { rule, condition }]) => {
    const bugs = rows
      .filter(({ withBug }) => withBug.violation?.kind === `${rule}: ${condition}`)
      .flatMap(({ name, title: scenarioTitle }) => {
        const mutation = MUTATIONS.find((each) => bugScenarioId(each) === `bugs/${name}`);
        if (mutation === undefined) return [];
        const { title } = makeBugCatalogEntry(mutation, { name: scenarioTitle, about: '' });
        return [{ id: mutation.id, title, isReal: mutation.versions !== '' }];
      });
    const rankOf = (bug: (typeof bugs)[number]) =>
      BEST_KNOWN.includes(bug.id) ? 0 : bug.id.startsWith('ZOOKEEPER') ? 1 : bug.isReal ? 2 : 3;
    return [id, bugs.toSorted((a, b) => rankOf(a) - rankOf(b))] as const;
  });
  return Object.fromEntries(byCondition.filter(([, bugs]) => bugs.length > 0));
}

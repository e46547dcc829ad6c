/** Keeps the addresses of merged pages and moved sections working. */
import { findPage } from './pages.ts';
import { splitIntoPassages } from './passages.ts';

/** Pages and sections that have a new name. */
const RENAMED = new Map(
  Object.entries({
    'benchmarks#applications': 'benchmarks#hunts',
    'benchmarks#whole-commands': 'benchmarks#simulator',
    'concepts#invariants': 'concepts#expectations-and-invariants',
    'concepts#runs-and-seeds': 'concepts#scenarios-runs-and-seeds',
    counterexamples: 'hunting#understand-a-counterexample',
    'counterexamples#share-it': 'reference/hunts#write-a-report',
    'data-folders': 'server-logs#inspect-data-directories',
    'experiments#built-in-questions': 'experiments#in-the-browser',
    'hunting#the-acceptance-phase': 'reference/hunts#the-final-recovery-check',
    'known-bugs': 'operating#known-bugs-by-release',
    'labs/results': 'grading#gradescope',
    lecture: 'teaching#give-a-lecture',
    'lecture#the-plan': 'teaching#give-a-lecture',
    'reference/confirm#other-checks-with-real-servers': 'reference/confirm#saved-verdicts',
    legend: 'reference/workbench#legend',
    model: 'fidelity',
    'operating#rehearse-adding-a-server': 'reference/operations#edit-zoocfg-and-restart',
    'model#limits': 'fidelity#whats-left-out',
    'real-clients#limits': 'reference/clients#limits-of-serve',
    'real-clients#test-from-a-program': 'reference/clients#the-control-api',
    'reference/hunts#explanations': 'why',
    'reference/hunts#real-servers': 'reference/confirm',
    'reference/hunts#try-every-order-of-events': 'reference/explore',
    'reference#commands': 'reference',
    'reference#invariants': 'reference/invariants',
    'reference#script-verbs': 'reference/verbs',
    'scenario-format#clicks': 'scenario-format#timed-actions',
    'scenario-format#exploration': 'reference/explore#choose-what-to-explore',
    shortcuts: 'reference/workbench#shortcuts',
    'testing-applications#warnings': 'reference/clients#warnings-about-a-client',
    'virtual-time': 'library#run-a-node-application-unchanged',
  }),
);

/** The pages that took over some of a page's sections, with the same headings. */
const SUCCESSORS = new Map(
  Object.entries({
    applications: ['reference/programs'],
    concepts: ['scenario-format'],
    counterexamples: ['hunting', 'reference/hunts', 'own-bugs'],
    'data-folders': ['server-logs', 'reference/operations', 'real-clients'],
    experiments: ['reference/experiments'],
    grading: ['reference/course'],
    hunting: ['reference/hunts', 'distributed-hunts'],
    'known-bugs': ['operating', 'reference/operations'],
    'labs/results': ['grading'],
    lecture: ['teaching'],
    lessons: ['reference/course'],
    model: ['fidelity', 'scenario-format'],
    operating: ['reference/operations'],
    'own-labs': ['reference/course'],
    'real-clients': ['reference/clients'],
    'real-servers': ['reference/hunts'],
    reference: ['reference/verbs', 'reference/settings', 'reference/invariants'],
    'reference/hunts': ['why', 'reference/explore', 'reference/confirm'],
    'server-logs': ['reference/operations'],
    teaching: ['reference/course'],
    'testing-applications': ['reference/clients'],
    'virtual-time': ['library', 'reference/clients'],
    workbench: ['reference/workbench'],
  }),
);

/** Where a page's removed sections lead, if not to its top. */
const SUMMARIES = new Map([['architecture', 'architecture#where-things-are']]);

/** Returns today's address for `page` or `page#anchor`. */
export function currentAddress(target: string): string {
  const renamed = RENAMED.get(target);
  if (renamed !== undefined) return renamed;

  const [id = '', anchor] = target.split('#');
  if (anchor === undefined) return target;

  // A section may have moved twice.
  const successors = (SUCCESSORS.get(id) ?? []).flatMap((each) => [each, ...(SUCCESSORS.get(each) ?? [])]);
  const holder = [id, ...successors].find((each) => findAnchor(each, anchor) !== undefined);
  if (holder !== undefined) return findAnchor(holder, anchor) ?? target;

  const renamedLater = successors.map((each) => RENAMED.get(`${each}#${anchor}`)).find((each) => each !== undefined);
  return renamedLater ?? SUMMARIES.get(id) ?? RENAMED.get(id) ?? target;
}

/** A release's heading in the changelog also matches without its date. */
function findAnchor(id: string, anchor: string): string | undefined {
  const page = findPage(id);
  const targets = page === undefined ? [] : splitIntoPassages(page).map(({ target }) => target);
  return targets.find((target) => [target, target.replace(/-\d{4}-\d\d-\d\d$/, '')].includes(`${id}#${anchor}`));
}

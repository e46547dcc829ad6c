/** Leads the addresses of renamed pages to today's, because handouts link to the manual. */

const RENAMED = new Map(
  Object.entries({
    counterexamples: 'hunting#understand-a-counterexample',
    'data-folders': 'server-logs#inspect-data-directories',
    'known-bugs': 'operating#known-bugs-by-release',
    'labs/results': 'grading#gradescope',
    lecture: 'teaching#give-a-lecture',
    legend: 'reference/workbench#legend',
    model: 'fidelity',
    shortcuts: 'reference/workbench#shortcuts',
    'virtual-time': 'library#run-a-node-application-unchanged',
  }),
);

/** Returns today's address for `page` or `page#anchor`. */
export function currentAddress(target: string): string {
  const [page = ''] = target.split('#');
  return RENAMED.get(page) ?? target;
}

import { mutationTitle, stripIssueId } from '../../src/cli/list/list.ts';
import type { Mutation } from '../../src/mutations/mutation.ts';
import { bugEvidenceOf, evidenceText, type BugEvidence, ticketUrl } from '../../src/text/bugs/evidence.ts';
import { BUG_CATEGORIES, bugCategory, BUG_CATEGORY_TEXT, RELEASE_TEXT } from '../../src/text/bugs/releases.ts';
import { readVerdicts } from '../real/evidence/verdicts.ts';
import { RELEASE_BUGS } from './bug-observations.ts';
import { code, table, type Row } from './markdown.ts';

function countBugs(kind: BugEvidence['kind']): number {
  return RELEASE_BUGS.filter((bug) => bugEvidenceOf(bug).kind === kind).length;
}

function countSavedReproductions(): number {
  const records = readVerdicts();
  return RELEASE_BUGS.filter(({ id }) => records[id]?.runs?.some(({ outcome }) => outcome === 'shown')).length;
}

function linkToTicket(text: string, ticket: string): string {
  return `[${text}](${ticketUrl(ticket)})`;
}

function rowOf(bug: Mutation): Row {
  const { id, versions, shownOnlyBy } = bug;
  const evidence = bugEvidenceOf(bug);
  const { tickets, confirmedAs, note } = evidence;
  const links = tickets
    .filter((ticket) => ticket !== id)
    .map((ticket) => linkToTicket(ticket.replace('ZOOKEEPER-', ''), ticket));
  const label = links.length === 0 ? evidenceText(evidence) : `${evidenceText(evidence)} (${links.join(', ')})`;
  const sentences = [
    `${label}.`,
    note,
    shownOnlyBy === 'testing-flag' ? `${RELEASE_TEXT.notInProduction}.` : null,
    confirmedAs === null ? null : code(`--real ${confirmedAs}`),
  ];

  const name = tickets.includes(id) ? linkToTicket(code(id), id) : code(id);
  const title = `${name}: ${stripIssueId(mutationTitle(id), id)}`;
  return [title, versions, sentences.filter((sentence) => sentence !== null).join(' ')];
}

export function bugEvidencePage(): string {
  const sections = BUG_CATEGORIES.map((category) => {
    const bugs = RELEASE_BUGS.filter((bug) => bugCategory(bug.harm, bugEvidenceOf(bug).isSecurity) === category);
    return `## ${BUG_CATEGORY_TEXT[category].name}\n\n${table(['Bug', 'Releases', 'Evidence'], bugs.map(rowOf))}`;
  });
  const head = `# Bug evidence

Zablab attributes ${RELEASE_BUGS.length} bugs to ZooKeeper's releases, and real servers have shown ${countBugs('reproduced')} of them. Another ${countBugs('upstream')} have a ticket or an advisory from Apache, and **${countBugs('model')} were seen only in the model.**

We [saved the output](reference/confirm.md#saved-verdicts) of the real run for ${countSavedReproductions()} of the reproduced bugs, and only noted the result for the rest. We didn't try any release before 3.6.

If a bug's [evidence](reference/operations.md#evidence) ends with an option such as \`--real s1\`, you can reproduce the bug by passing that option to [\`zablab confirm\`](real-servers.md). Unless it was reproduced on 3.8.0, also pass the right release's jars with \`--jar\`:

\`\`\`sh
npx zablab confirm bugs/zookeeper-4643 --real s1
\`\`\`
`;
  return [head, ...sections].join('\n');
}

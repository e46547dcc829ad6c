import { mutationTitle, stripIssueId } from '../../src/cli/list/list.ts';
import { MUTATIONS } from '../../src/mutations/catalog.ts';
import type { Mutation } from '../../src/mutations/mutation.ts';
import { RELEASE_PRESETS } from '../../src/mutations/presets.ts';
import { isInReleases } from '../../src/mutations/releases.ts';
import { bugEvidenceOf, evidenceText } from '../../src/text/bugs/evidence.ts';
import { BUG_CATEGORIES, bugCategory, BUG_CATEGORY_TEXT, RELEASE_TEXT } from '../../src/text/bugs/releases.ts';
import { code, table, type Row } from './markdown.ts';

function rowOf(bug: Mutation): Row {
  const { id, versions, shownOnlyBy } = bug;
  const evidence = bugEvidenceOf(bug);
  const { tickets, confirmedAs, note } = evidence;
  const links = tickets.map((ticket) => `[${ticket.replace('ZOOKEEPER-', '')}](https://issues.apache.org/jira/browse/${ticket})`);
  const label = links.length === 0 ? evidenceText(evidence) : `${evidenceText(evidence)} (${links.join(', ')})`;
  const sentences = [
    `${label}.`,
    note,
    shownOnlyBy === undefined ? null : `${RELEASE_TEXT.notInProduction}.`,
    confirmedAs === null ? null : code(`--real ${confirmedAs}`),
  ];
  const title = `${code(id)}: ${stripIssueId(mutationTitle(id), id)}`;
  return [title, versions, sentences.filter((sentence) => sentence !== null).join(' ')];
}

export function bugEvidencePage(): string {
  const sections = BUG_CATEGORIES.map((category) => {
    const bugs = MUTATIONS.filter((bug) => {
      const { versions, harm } = bug;
      const isListed = harm !== null && harm !== 'none' && RELEASE_PRESETS.some((each) => each !== 'fixed' && isInReleases(versions, each));
      return isListed && bugCategory(harm, bugEvidenceOf(bug).isSecurity) === category;
    });
    return `## ${BUG_CATEGORY_TEXT[category].name}\n\n${table(['Bug', 'Releases', 'Evidence'], bugs.map(rowOf))}`;
  });
  const head = `# Bug evidence

This page lists the evidence for each bug that \`zablab releases\` reports. The numbers after its [label](reference/operations.md#evidence) are its known tickets.

Where a row names a \`--real\` server, [\`zablab confirm\`](real-servers.md) reproduces the bug on 3.8.0:

\`\`\`sh
npx zablab confirm bugs/zookeeper-4643 --real s1
\`\`\`
`;
  return [head, ...sections].join('\n');
}

/** `zablab facts`: lists ZooKeeper's behaviors by ID. Each is tested, modeled, or left out for a stated reason. */

import { z } from 'zod';
import { InputError, unknownNameMessage } from '../../scenario/input-error.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { isAbridged, printResult, type OutputFlags } from '../io/printer.ts';
import { formatTable, wrapText, type Terminal } from '../io/terminal.ts';
import { factAreaOf, factStatus, expandFactIds, readFacts, type FactsFile, type FactStatus } from './facts-file.ts';

/** Schema of `zablab facts --json`: one object. */
export const factsJson = z.strictObject({
  formatVersion: z.literal(1),
  counts: z.record(factStatus, z.int().nonnegative()),
  facts: z.array(
    z.strictObject({
      id: z.string(),
      /** Name of the area that the id belongs to. */
      area: z.string(),
      title: z.string(),
      status: factStatus,
      /** Reason for leaving the fact out; null for facts that are tested or modeled. */
      why: z.string().nullable(),
      /** What ZooKeeper does. */
      statement: z.string(),
      /** The Java classes and methods that the statement describes, if any. */
      source: z.string().nullable(),
    }),
  ),
});

export type FactsJson = z.output<typeof factsJson>;

export function factsCommand(prefix: string | undefined, flags: OutputFlags, terminal: Terminal): ExitCode {
  const file = readFacts();
  const facts = buildFactsJson(file, prefix?.toUpperCase());
  const rest = prefix === undefined && isAbridged(flags, terminal) ? formatAreas(file) : formatFacts(facts, terminal);
  printResult(terminal, flags, {
    json: facts,
    answer: formatCounts(facts),
    rest: rest + formatStatement(facts, terminal),
  });

  return EXIT_CODE.ok;
}

function buildFactsJson(file: FactsFile, prefix: string | undefined): FactsJson {
  const listed = prefix === undefined ? file.facts : findFacts(file, prefix);
  if (prefix !== undefined && listed.length === 0) {
    const known = prefix.includes('-') ? file.facts.map(({ id }) => id) : file.areas.map(({ area }) => area);
    throw new InputError(
      { file: 'facts', line: 0, column: 0 },
      unknownNameMessage(prefix.includes('-') ? 'id' : 'area', prefix, known),
    );
  }

  const areas = new Map(file.areas.map(({ area, title }) => [area, title]));
  const why = omissionReasonsById(file);
  const count = (wanted: FactStatus): number => listed.filter(({ status }) => status === wanted).length;
  return {
    formatVersion: 1,
    counts: { tested: count('tested'), modelled: count('modelled'), 'left-out': count('left-out') },
    facts: listed.map(({ id, title, status, statement, source = null }) => ({
      id,
      area: areas.get(factAreaOf(id)) ?? '',
      title,
      status,
      why: status === 'left-out' ? (why.get(id) ?? '') : null,
      statement,
      source,
    })),
  };
}

/** `wanted` is an ID, an area, or else whole words of a fact's text, in upper case. */
function findFacts({ facts }: FactsFile, wanted: string): FactsFile['facts'] {
  const named = facts.filter(({ id }) => id === wanted || factAreaOf(id) === wanted);
  if (named.length > 0) return named;
  const spaced = (text: string): string => ` ${text.toUpperCase().replace(/\W+/g, ' ').trim()} `;
  return facts.filter(({ title, statement, source }) =>
    spaced([title, statement, source].join(' ')).includes(spaced(wanted)),
  );
}

function omissionReasonsById({ leftOut }: FactsFile): Map<string, string> {
  const reasons = new Map<string, string>();
  for (const { ids, why } of leftOut) for (const id of expandFactIds(ids)) if (!reasons.has(id)) reasons.set(id, why);
  return reasons;
}

function formatAreas({ areas, facts }: FactsFile): string {
  const rows = areas.map(({ area, title }) => [
    area,
    String(facts.filter(({ id }) => factAreaOf(id) === area).length).padStart(2),
    title,
  ]);
  return `${formatTable(rows)}To list an area, name it: \`zablab facts ELEC\`. To list them all, add --level detail\n`;
}

function formatFacts({ facts }: FactsJson, { colors }: Terminal): string {
  const paint: Readonly<Record<FactStatus, (text: string) => string>> = {
    tested: colors.green,
    modelled: String,
    'left-out': colors.dim,
  };
  const areas = [...new Set(facts.map(({ area }) => area))];
  const sections = areas.map((area) => {
    const own = facts.filter((fact) => fact.area === area);
    const lines = formatTable(
      own.map(({ id, status, title, why }) => [
        id,
        status === 'modelled' ? 'modeled' : status,
        why === null ? title : `${title} (${why})`,
      ]),
    ).split('\n');
    return `${colors.bold(area)}\n${own.map(({ status }, i) => `${paint[status](lines[i] ?? '')}\n`).join('')}`;
  });
  return `\n${sections.join('\n')}`;
}

/** Only a single fact gets its statement, so that lists keep one line for each. */
function formatStatement({ facts: [fact, ...others] }: FactsJson, { columns }: Terminal): string {
  if (fact === undefined || others.length > 0) return '';
  const paragraphs = fact.source === null ? [fact.statement] : [fact.statement, `In ZooKeeper: ${fact.source}`];
  return paragraphs.map((text) => `\n${wrapText(text, columns, '  ')}\n`).join('');
}

function formatCounts({ counts, facts }: FactsJson): string {
  return `${facts.length} ${facts.length === 1 ? 'behavior' : 'behaviors'}: ${counts.tested} tested, ${counts.modelled} modeled, ${counts['left-out']} left out\n`;
}

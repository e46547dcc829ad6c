/** The script's verbs, for `zablab list verbs` and `zablab help VERB`. */

import { isFaultVerb, VERB_NAMES, VERBS_BY_NAME, type VerbName } from '../../actions/catalog.ts';
import { listVerbExamples } from '../../scenario/examples.ts';
import { modifiersOf } from '../../scenario/modifiers.ts';
import { formatTable, wrapText, type Terminal } from '../io/terminal.ts';
import type { ListJson } from './list-json.ts';

type VerbEntry = NonNullable<ListJson['verbs']>[number];

const EXAMPLE_NAMES = { servers: ['s1', 's2', 's3'], clients: ['alice'] };

export function listVerbs(): VerbEntry[] {
  return VERB_NAMES.map(verbEntry);
}

function verbEntry(name: VerbName): VerbEntry {
  const { description, valueShape } = VERBS_BY_NAME[name];
  const fields = Object.entries(valueShape.is === 'map' ? valueShape.fields : {});

  return {
    name,
    description,
    isFault: isFaultVerb(name),
    examples: listVerbExamples(name, EXAMPLE_NAMES).map((value) =>
      name === 'pick' ? `{ pick: ${value}, as: old }` : `${name}: ${value}`,
    ),
    keys: fields.map(([key, field]) => ({
      name: key,
      description: 'optional' in field ? (field.about ?? '') : 'Required.',
    })),
    modifiers: [...modifiersOf(name)],
  };
}

/**
 * Returns a section of faults and one of the other verbs. Each verb has the first sentence of its description, and an
 * example below it.
 */
export function groupVerbs(verbs: readonly VerbEntry[]): [title: string, rows: string[][]][] {
  const toRows = ({ name, description, examples }: VerbEntry): string[][] => [
    [name, description.replace(/\. .*/, '.')],
    ['', `- ${examples[0]}`],
  ];

  return [
    ['Faults', verbs.filter(({ isFault }) => isFault).flatMap(toRows)],
    [
      "Other verbs (to see any verb's keys, run `zablab help VERB`)",
      verbs.filter(({ isFault }) => !isFault).flatMap(toRows),
    ],
  ];
}

export function formatVerbHelp(verb: VerbName, { outWidth }: Terminal): string {
  const { description, examples, keys, modifiers } = verbEntry(verb);
  const rows = keys.map((key) => [key.name, key.description]);

  return [
    `${wrapText(`"${verb}" is a verb of a scenario's script. ${description}`, outWidth, '')}\n`,
    ...(rows.length === 0 ? [] : [`Keys inside its braces:\n${formatTable(rows, '  ', outWidth)}`]),
    `Keys beside it: ${modifiers.join(', ')}\n`,
    `Examples:\n${examples.map((example) => `  - ${example}\n`).join('')}`,
  ].join('\n');
}

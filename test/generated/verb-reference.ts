// Generates the reference's section on script verbs from their definitions.

import { VERBS_BY_NAME, VERB_NAMES, type VerbName } from '../../src/actions/catalog.ts';
import {
  shapeOfField,
  type ShapeField,
  type ValueShape,
  type MapShape,
  type RefKind,
} from '../../src/actions/value-shape.ts';
import { THREAD_NAMES } from '../../src/ensemble/thread-names.ts';
import { listVerbExamples } from '../../src/scenario/examples.ts';
import { PACKET_NAMES } from '../../src/scenario/packet-names.ts';
import { code, table } from './markdown.ts';
import { scenarioSettings } from './reference.ts';

const NAMES: Readonly<Record<RefKind, readonly [one: string, several: string]>> = {
  server: ['a server', 'servers'],
  'new-server': ['a new name', 'new names'],
  node: ['a server or client', 'servers or clients'],
  end: ['a server, a client, or `outside`', 'servers, clients, or `outside`'],
  client: ['a client', 'clients'],
  clients: ['a client or group', 'clients or groups'],
  command: ['a zkCli command', 'zkCli commands'],
  workload: ['a name', 'names'],
  'any-client': ['a simulated or real client', 'simulated or real clients'],
  thread: ['a [thread](#threads-and-packets)', 'threads'],
  packet: ['a [packet type](#threads-and-packets)', 'packet types'],
  operation: ['an [operation](../scenario-format.md#faults-on-one-request)', 'operations'],
  'path-pattern': ['a path', 'paths'],
  result: ['a result', 'results'],
  zxid: ['a zxid, such as `1.2`', 'zxids'],
  condition: ['a [condition](../scenario-format.md#conditions)', '[conditions](../scenario-format.md#conditions)'],
  preset: ['a [preset](settings.md#presets)', 'presets'],
};

const PLAIN = {
  duration: 'a duration',
  latency: 'a duration or a range, such as `1ms..5ms`',
  share: 'a percentage',
  speed: 'a percentage',
  bandwidth: 'a rate, such as `20Mbit/s`',
  rate: 'a rate, such as `10/s`',
  size: 'a size, such as `1KB`',
  flag: '`true` or `false`',
  setting: 'as in zoo.cfg',
  nothing: '`all`',
  counts: 'a mapping from names to numbers',
  map: 'a mapping',
} as const;

const SETTINGS = new Set(scenarioSettings().map(([name]) => name));

const anyOf = (choices: readonly string[]): string =>
  new Intl.ListFormat('en-US', { type: 'disjunction' }).format(choices);
const allOf = (parts: readonly string[]): string => new Intl.ListFormat('en-US').format(parts);

function formText(form: ValueShape): string {
  switch (form.is) {
    case 'text':
      return form.names === undefined ? 'a string' : NAMES[form.names][0];
    case 'texts':
    case 'refs':
      return `one or more ${form.names === undefined ? 'links' : NAMES[form.names][1]}`;
    case 'pair':
      return 'two names, as in `s1 - s2`';
    case 'whole':
      return `an integer from ${form.min}`;
    case 'choice':
      return anyOf(form.of.map(code));
    case 'either':
      return form.of.map(formText).join('; or ');
    case 'list':
      return `a list${form.length === undefined ? '' : ` of ${form.length}`}, where each entry is ${formText(form.of)}`;
    default:
      return PLAIN[form.is];
  }
}

/** Names the required keys in a sentence, and describes the others in a table. */
function keysText(verb: VerbName, { fields, short }: MapShape): string {
  const keys = Object.entries<ShapeField>(fields);
  const required = keys.flatMap(([key, field]) =>
    'optional' in field ? [] : `${code(key)} (${formText(shapeOfField(field))})`,
  );
  const settings = keys.flatMap(([key]) => (isSetting(key) ? code(key) : []));
  const rows = keys.flatMap(([key, field]) =>
    'optional' in field && !isSetting(key) ? [[code(key), formText(shapeOfField(field)), field.about ?? '']] : [],
  );

  const blocks = [required.length === 0 ? 'Its keys are optional.\n' : `Needs ${allOf(required)}.\n`];
  if (short !== undefined) blocks.push(`${code(`${verb}: …`)} is short for ${code(`${verb}: { ${short}: … }`)}.\n`);
  if (rows.length > 0) blocks.push(table(['Optional key', 'Value', 'Meaning'], rows));
  if (settings.length > 0) {
    blocks.push(
      `To change a server's [setting](settings.md#scenario-settings), add it as a key. You can change ${allOf(settings)}.\n`,
    );
  }

  return blocks.join('\n');
}

/** The page about settings describes these. */
function isSetting(key: string): boolean {
  return key !== 'observers' && SETTINGS.has(code(key));
}

/** Lists the verbs that allow each of the keys beside a verb. */
function modifiersTable(): string {
  const modifiersOf = (verb: VerbName): readonly string[] => VERBS_BY_NAME[verb].modifiers ?? [];
  const rows = [...new Set(VERB_NAMES.flatMap(modifiersOf))].map((key) => {
    const verbs = VERB_NAMES.filter((verb) => modifiersOf(verb).includes(key));
    return [code(key), verbs.map(code).join(', ')];
  });
  return table(['[Key of a line](../scenario-format.md#script-lines)', 'Works with'], rows);
}

function takesText(verb: VerbName): string {
  const { valueShape } = VERBS_BY_NAME[verb];
  if (valueShape.is !== 'map') return `Takes ${formText(valueShape)}.\n`;

  const first = VERB_NAMES.find((each) => VERBS_BY_NAME[each].valueShape === valueShape);
  if (first !== verb) return `Takes the same keys as [\`${first}\`](#${first}).\n`;

  const short = valueShape.short === undefined ? '' : ` You can also give just the ${valueShape.short}'s name.`;
  // These share their keys with the verbs for packets.
  if (verb === 'lose-reply' || verb === 'lose-request') {
    return `Choose the request with [\`drop\`](#drop)'s keys ${anyOf(Object.keys(valueShape.fields).map(code))}.${short}\n`;
  }

  return keysText(verb, valueShape);
}

/** A short example, and the one with every key if there is one. */
export function examplesOf(verb: VerbName): string[] {
  return listVerbExamples(verb, { servers: ['s1', 's2', 's3'], clients: ['alice'] }).map(
    (value) => `- ${verb}: ${value}${verb === 'pick' ? '\n  as: old' : ''}`,
  );
}

export function verbsText(): string {
  const sections = VERB_NAMES.map(
    (verb) =>
      `## ${code(verb)}\n\n${VERBS_BY_NAME[verb].description} ${takesText(verb)}\n\`\`\`yaml\n${examplesOf(verb).join('\n')}\n\`\`\`\n`,
  );
  return [
    `Each line of a [script](../scenario-format.md#script-lines) has one verb, and \`zablab fault\` takes the same lines. You can refer to a server by [its name or its role](../scenario-format.md#names), and to all real clients as \`outside\`. Separate several names with commas, or write a list.\n`,
    `The verbs are ${VERB_NAMES.map((verb) => `[${code(verb)}](#${verb})`).join(', ')}.\n`,
    modifiersTable(),
    ...sections,
    `## Threads and packets\n\n\`stall\` and \`unstall\` accept these thread names: ${[...new Set(THREAD_NAMES)].map(code).join(', ')}.\n\n\`drop\` and the other verbs for packets accept these values of \`type\`: ${PACKET_NAMES.map(code).join(', ')}.\n`,
  ].join('\n');
}

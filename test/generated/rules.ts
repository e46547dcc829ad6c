// Reads the rules' types and comments from the decision tables, because they don't survive the build.

import { readdirSync, readFileSync } from 'node:fs';
import type { RuleJson } from '../../src/cli/list/rules.ts';
import { BUG_FREE_DECISIONS } from '../../src/ensemble/spec.ts';
import { code, table } from './markdown.ts';

export const FILES = {
  zab: ['election', 'discovery', 'sync', 'broadcast', 'storage'].map(
    (phase) => `src/zookeeper/zab/decisions/${phase}.ts`,
  ),
  server: ['src/zookeeper/server/decisions.ts'],
  client: ['src/zookeeper/client/decisions.ts'],
  kernel: ['src/kernel/decisions.ts'],
} as const;
export const LAYERS = ['zab', 'server', 'client', 'kernel'] as const;

/** Returns the members of a layer's interfaces, with their comments. */
function declarationsOf(layer: (typeof LAYERS)[number]): string {
  return FILES[layer]
    .map((file) => /^export interface \w+Decisions \{\n([^]*?)^\}/m.exec(readFileSync(file, 'utf8'))?.[1] ?? '')
    .join('');
}

/** Returns a comment as one line, without the IDs of facts, which only mean something beside the source. */
function proseOf(comment: string): string {
  return comment
    .replace(/@(protects|safe)[^]*/, '')
    .replaceAll(/\s*\n\s*\*? ?/g, ' ')
    .replaceAll(/\b(?!ZOOKEEPER)[A-Z]{2,5}-\d\d\b( to [A-Z]+-\d\d)?[,;]? ?/g, '')
    .replaceAll(/[,;] \)/g, ')')
    .replaceAll(' ()', '')
    .trim();
}

function stepsOf(source: string, type: string): string[] {
  const body =
    new RegExp(`export type ${type} =([^]*?);(?: //.*)?\\n\\n?(?:/\\*|export|$)`)
      .exec(source)?.[1]
      ?.replaceAll(/\/\/.*/g, '') ?? '';
  return /^ \w+$/.test(body)
    ? stepsOf(source, body.trim())
    : [...body.matchAll(/'([\w-]+)'/g)].map(([, step = '']) => step);
}

function rulesOf(layer: (typeof LAYERS)[number]): RuleJson[] {
  const body = declarationsOf(layer);
  const stepSource = readFileSync('src/zookeeper/zab/plan-steps.ts', 'utf8');
  const values = new Map<string, unknown>(Object.entries(BUG_FREE_DECISIONS[layer]));
  return [...body.matchAll(/(?:\/\*\*([^]*?)\*\/\s*)?readonly (\w+): ([^;]+);/g)].map(
    ([, comment = '', name = '', type = '']) => {
      const value = values.get(name);
      const steps = Array.isArray(value) ? stepsOf(stepSource, /\w+Step/.exec(type)?.[0] ?? '') : null;
      return {
        layer,
        name,
        type: steps === null ? type.replaceAll(/\s+/g, ' ') : 'plan',
        description: proseOf(comment) || (steps === null ? '' : proseOf(planComment(stepSource, type))),
        fixed: typeof value === 'function' ? null : JSON.stringify(value).replaceAll('"', "'").replaceAll(',', ', '),
        steps,
      };
    },
  );
}

/** A plan without its own comment is described by the type of its steps. */
function planComment(source: string, type: string): string {
  const name = /\w+Step/.exec(type)?.[0] ?? '';
  const alias = new RegExp(`export type ${name} = (\\w+);`).exec(source)?.[1] ?? name;
  return new RegExp(`/\\*\\*((?:(?!\\*/)[^])*)\\*/\\nexport type ${alias} `).exec(source)?.[1] ?? '';
}

/** Returns the text of a rule's `@protects` tag. */
export function protectionOf(layer: string, name: string): string {
  const source = declarationsOf(layer as keyof typeof FILES);
  return new RegExp(`@protects (.*?)\\s*\\*/\\s*readonly ${name}:`).exec(source)![1]!;
}

/** Returns the text of a rule's `@safe` tag, or null if it has none. */
export function safetyOf(layer: (typeof LAYERS)[number], name: string): string | null {
  const source = declarationsOf(layer);
  return new RegExp(`@safe ((?:(?!\\*/)[^])*)\\*/\\s*readonly ${name}:`).exec(source)?.[1]?.trim() ?? null;
}

export const RULES = LAYERS.flatMap(rulesOf);

/** Returns the declarations of the types that the servers' rules take and return. */
function argumentTypes(): string[] {
  const sources = readdirSync('src/zookeeper/zab').flatMap((name) =>
    name.endsWith('.ts') ? [readFileSync(`src/zookeeper/zab/${name}`, 'utf8')] : [],
  );
  const names = new Set(
    RULES.filter(({ layer }) => layer === 'zab').flatMap(({ type }) => type.match(/\b[A-Z][a-z]\w+/g) ?? []),
  );
  return [...names].map(
    (name) =>
      new RegExp(`^export (interface ${name} [^]*?^\\}|type ${name} [^]*?;$)`, 'm').exec(sources.join('\n'))?.[1] ??
      name,
  );
}

export function rulesJson(): string {
  return `[\n${RULES.map((rule) => JSON.stringify(rule)).join(',\n')}\n]\n`;
}

const INTRODUCTION = `# Replaceable rules

Wherever ZooKeeper has had a bug, the simulated servers and clients consult a rule that [your own bug file](own-bugs.md) can replace.
\`npx zablab list rules\` prints this list too. A rule is a boolean unless its type is given.

A bug file's default export has the type \`Mutation\`, from \`zablab\`. The file can also export rules by name, as in a lab:
\`export const commits = () => true\`. That works for every rule except the client's functions.
`;

function describeOtherSteps(steps: readonly string[], plan: string): string {
  const others = steps.filter((step) => !plan.includes(`'${step}'`));
  return others.map(code).join(', ');
}

export function rulesPage(): string {
  const rulesTable = (layer: string): string =>
    table(
      ['Rule', 'In `fixed`', 'Meaning'],
      RULES.filter((rule) => rule.layer === layer && rule.steps === null).map(({ name, type, fixed, description }) => [
        code(type === 'boolean' ? name : `${name}: ${type}`),
        fixed === null ? '' : code(fixed),
        description,
      ]),
    );
  const plans = table(
    ['Plan', 'In `fixed`', 'Other possible steps', 'Meaning'],
    RULES.flatMap(({ name, fixed, steps, description }) =>
      steps === null ? [] : [[code(name), code(fixed ?? ''), describeOtherSteps(steps, fixed ?? ''), description]],
    ),
  );
  const page = [
    INTRODUCTION,
    `## Plans\n\nA plan is a rule of the \`zab\` layer that lists steps in order. A crash can come between any two steps, except those in a nested list.\n\n${plans}`,
    ...LAYERS.map((layer) => `## The ${layer} layer\n\n${rulesTable(layer)}`),
    `## Types\n\n\`\`\`ts\n${argumentTypes().join('\n\n')}\n\`\`\`\n`,
  ];
  return page.join('\n');
}

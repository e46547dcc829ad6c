import { readFileSync } from 'node:fs';
import { parseSync, type Comment, type Span } from 'oxc-parser';

const ENTRY_POINTS = [
  [
    'zablab',
    ['src/library/simulate-types.d.ts', 'src/library/option-types.d.ts'],
    '[Test with JavaScript](library.md)',
  ],
  [
    'zablab/node',
    ['src/node/take-over-types.d.ts'],
    '[Run a Node application unchanged](library.md#run-a-node-application-unchanged)',
  ],
  ['zablab/gateway', ['src/gateway/library-types.d.ts'], '[Test any client over TCP](real-clients.md)'],
] as const;

const INTRODUCTION = `This page follows the package's type declarations. The types in this table have no section of their own:

| Type | Holds |
|---|---|
| \`Scenario\`, \`ScenarioClient\` | The keys of [a scenario](scenario-format.md), except those for lessons, saved runs, and \`explore\` |
| \`SimulateOptions\`, \`SeedsOptions\`, \`ServerOptions\`, \`ClientOptions\` | The basic keys of a [\`Setup\`](#setup), a [\`SeedsSetup\`](#seedssetup), a server, and a client, with plain strings |
| \`Fault\`, \`ScriptLine\` | A [verb](reference/verbs.md) with its modifiers. A \`ScriptLine\` can also wait, check, or send a client's command |
| \`Condition\`, \`Target\`, \`Preset\`, \`ErrorCode\`, and other names | Any string. Your editor suggests the known ones in arguments, and after a cast such as \`error.code as ErrorCode\` |`;

/** These only repeat some keys of other types, so the introduction names them. */
const SUBSETS = ['SimulateOptions', 'SeedsOptions', 'ServerOptions', 'ClientOptions'];

function sectionsOf(path: string): string[] {
  const source = readFileSync(path, 'utf8');
  const { program, comments } = parseSync(path, source);
  const commentOf = ({ start }: Span): string => {
    const found = comments.find(({ end }: Comment) => end <= start && source.slice(end, start).trim() === '');
    return (found?.value ?? '').replaceAll(/^ *\* ?/gm, '').trim();
  };

  const memberOf = (member: Span): string => {
    const signature = source
      .slice(member.start, member.end)
      .replaceAll(/\/\*\*[^]*?\*\/|readonly |;$/g, '')
      .replaceAll(/\s+/g, ' ');
    const about = commentOf(member).replaceAll(/\s+/g, ' ').replace('@deprecated', 'Deprecated.');
    return `* \`${signature}\`${about === '' ? '' : `  \n  ${about}`}`;
  };

  const exported = program.body.flatMap((node) =>
    node.type === 'ExportNamedDeclaration' && node.declaration ? [node] : [],
  );
  const isFunction = ({ declaration }: (typeof exported)[number]): boolean => declaration?.type === 'TSDeclareFunction';
  return [...exported.filter(isFunction), ...exported.filter((node) => !isFunction(node))].map((node) => {
    const { declaration } = node;
    const code = source.slice(node.start, node.end).replace(/^export (declare )?/, '');
    const hasMembers = declaration?.type === 'TSInterfaceDeclaration' || declaration?.type === 'ClassDeclaration';
    const base = /^.* extends (\w+(?:<[^{]*>)?) \{$/m.exec(code.split('\n')[0] ?? '')?.[1];
    const body = hasMembers
      ? [base === undefined ? '' : `Extends \`${base}\`.`, declaration.body.body.map(memberOf).join('\n')]
      : [`\`\`\`ts\n${code}\n\`\`\``];
    return [`### ${/^\w+ (\w+)/.exec(code)?.[1]}`, commentOf(node), ...body].filter((part) => part !== '').join('\n\n');
  });
}

export function apiPage(): string {
  const parts = ENTRY_POINTS.flatMap(([name, paths, guide]) => [
    `## ${name}`,
    `The guide is ${guide}.`,
    ...paths.flatMap(sectionsOf).filter((section) => !SUBSETS.some((name) => section.startsWith(`### ${name}\n`))),
  ]);
  const page = ['# API reference', INTRODUCTION, ...parts].join('\n\n');
  return `${page}\n`;
}

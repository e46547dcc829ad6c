// The reference pages that come from the command's help and lists.

import { compareText } from '../../src/base/text.ts';
import { listJson } from '../../src/cli/list/list-json.ts';
import { PROPERTIES } from '../../src/properties/catalog.ts';
import { INVARIANT_NAMES } from '../../src/properties/names.ts';
import { buildScenarioJsonSchema } from '../../src/scenario/json-schema.ts';
import { METRIC_NAMES } from '../../src/zookeeper/server/admin/four-letter-mntr.ts';
import { EXCEPTIONS } from '../properties/exceptions.ts';
import { SESSION_PROMISES } from '../properties/session-promises.ts';
import { allCommands, zablab } from '../support/command-line.ts';
import { code, table, type Row } from './markdown.ts';

/** The tests are in test/properties: liveness.test.ts, stuck.slow.test.ts, failure-cause.test.ts, and `boundaries`. */
const ORDINARY_CAUSES = `The checks of progress also allow for how ZooKeeper works:

| ID | Excused | Only if |
| --- | --- | --- |
| I-LIVE | Missing the shorter time limit, but never the full one | There are two voters, a server exits or gives up its role, the votes are split or outdated, or a voter may have accepted the next epoch already |
| I-LIVE, I-STUCK | A late election | TCP's backoff holds up votes |
| I-STUCK | Any wait | The scenario's network is lossy or too slow for its tick, or the run has \`hardware\` or a real server |
| I-STUCK | An unanswered request | Something holds up its client, its server, a quorum, or an old voter whose ack it needs, or it's queued behind others that are being answered |
| I-STUCK | No leader | Something holds up a running server or the network, or a member list was edited |
| I-STUCK | A server that doesn't join | Something holds up its votes, it waits out a silent connection, or the leader isn't among its voters |
| I-CAUSE | A lost role | The server hadn't begun to work with a leader, has lost its leader or quorum, has an outdated epoch or configuration, or has used up its zxids |
| I-CAUSE | An exit | The server was stopped, refused to start, or got a TRUNC that it needs but can't carry out |
| I-CAUSE | A lost or refused connection | Its session has ended or moved, its server doesn't serve clients or is behind, or the client's own request ended it |
| I-CAUSE | A timeout | A proposed voter is missing, although it was running, or hadn't timed out, at the proposal |
| I-CAUSE | An error such as NOTREADONLY or NEWCONFIGNOQUORUM | The connection, the settings, or the ensemble's state calls for it |
`;

const FIX_PREMISES = `## What Zablab's fixes assume

I-PREM reports a dangerous state before further faults have turned it into harm. It checks each of these facts only while every server has the fix that relies on it.

* Until a quorum of the new voters has saved a configuration, every commit has a quorum of the old voters.
* A pending configuration follows the one in force, and stays pending as long as the server's log has it.
* A server has saved a configuration before it logs that reconfiguration, or any later write.
* Whatever a leader would send from its log on disk is the committed history.
* A truncation removes no write whose ack still counts, and leaves the last committed write on a quorum of disks.
* When a learner acks NEWLEADER, its fsynced files alone rebuild the history that it acks. This needs forceSync, and every fix for storage and synchronization.

It isn't checked with real clients or imported data, or once a disk has lost data or the members were edited by hand.`;

/** The page describes these once. */
const COMMON_OPTIONS = /^--json print the result as JSON$|^--quiet /;

/** Every page that isn't a guide, in the order in which the manual's test follows them. */
const OTHER_PAGES = `* **Scenarios:** [format](scenario-format.md), [verbs](reference/verbs.md), [settings](reference/settings.md), [invariants](reference/invariants.md), [workbench](reference/workbench.md), [experiments](reference/experiments.md), [programs](reference/programs.md)
* **Tools:** [real clients](reference/clients.md), [SASL and TLS](secure-clients.md), [labs and lessons](reference/course.md), [hunts](reference/hunts.md), [exploration](reference/explore.md), [real servers](reference/confirm.md), [replaceable rules](rules.md), [logs and data](reference/operations.md)
* **General:** [API](api.md), [JSON](json.md), [limits](limits.md), [glossary](glossary.md)
* **About Zablab:** [fidelity](fidelity.md), [Zab's specification](specification.md), [bug evidence](bug-evidence.md), [benchmarks](benchmarks.md), [Raft and other tools](comparison.md), [architecture](architecture.md), [contributing](contributing.md), [changelog](../CHANGELOG.md)
`;

/** A scenario writes these kinds of values in its own way, or allows more of them. */
const DIFFERS_IN_A_SCENARIO = /milliseconds|bytes$|yes or no|at least|per client address/;

const SCENARIO_SOURCES = "a file, a name from `zablab list scenarios`, a bug's ID, a web UI link, or - for stdin";

/** Joins the rows that differ only in their first cell. */
function mergeRows(rows: readonly Row[]): Row[] {
  const restOf = (row: Row): string => row.slice(1).join('\n');
  return [...new Set(rows.map(restOf))].map((rest) => [
    rows.flatMap((row) => (restOf(row) === rest ? row.slice(0, 1) : [])).join(', '),
    ...rest.split('\n'),
  ]);
}

/** Returns the two columns of one section of a `--help` text. */
function rowsOf(help: string, section: string): Row[] {
  const [, lines = ''] = new RegExp(`^${section}:\\n((?: {2}.*\\n)+)`, 'm').exec(help) ?? [];
  return lines
    .trimEnd()
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => line.trim().split(/ {2,}/));
}

async function helpOf(command: string): Promise<string> {
  const words = command.split(' ').filter((word) => word !== '');
  return (await zablab([...words, '--help'], { columns: 10_000 })).out;
}

interface CommandHelp {
  readonly name: string;
  readonly summary: string;
  /** Each argument or option, with its meaning. */
  readonly rows: readonly Row[];
}

/** Returns the command's help, or that of each of its subcommands. */
async function readCommands(name: string): Promise<CommandHelp[]> {
  const help = await helpOf(name);
  const parts = rowsOf(help, 'Commands').map(([term = '']) => term);
  if (parts.length > 0) {
    const subcommands = parts.filter((part) => part !== 'help').map((part) => readCommands(`${name} ${part}`));
    return (await Promise.all(subcommands)).flat();
  }

  const [usage = '', , does = ''] = help.split('\n');
  const rows = [...(help.split('\nExamples:')[0] ?? '').matchAll(/^([A-Z][a-z ]+):$/gm)]
    .flatMap(([, section = '']) => rowsOf(help, section))
    .filter(([term, meaning]) => term !== '-h, --help' && !COMMON_OPTIONS.test(`${term} ${meaning}`));
  return [
    { name, summary: `${does.charAt(0).toUpperCase()}${does.slice(1)}: ${code(usage.replace('Usage: ', ''))}`, rows },
  ];
}

/**
 * Returns the options that several commands describe in the same words. An option that has several such meanings gets
 * its commonest.
 */
function findSharedOptions(commands: readonly CommandHelp[]): Map<string, string> {
  const options = commands.flatMap(({ rows }) => rows).filter(([term = '']) => term.startsWith('--'));
  const countOf = (row: Row): number => options.filter((each) => each.join() === row.join()).length;
  const repeated = options.filter((row) => countOf(row) > 1).toSorted((a, b) => countOf(a) - countOf(b));
  const meanings = new Map(repeated.map(([term = '', meaning = '']) => [term, meaning]));
  return new Map([...meanings].toSorted(([a], [b]) => compareText(a, b)));
}

/** The page says once where a scenario can come from, and what `--level` is for. */
function withoutRepetition([term = '', meaning = '']: Row): Row {
  const [, levels] = /^how much to print \((.*)\)$/.exec(meaning) ?? [];
  if (levels !== undefined) return [term, levels];

  const unlisted = meaning.replace(`: ${SCENARIO_SOURCES}`, '').replace(` (${SCENARIO_SOURCES})`, '');
  return [term, unlisted.replace(`, ${SCENARIO_SOURCES}`, ' or a scenario')];
}

function optionsTable(rows: readonly Row[]): string {
  return table(
    ['Option', 'Meaning'],
    rows.map(([term = '', meaning = '']) => [code(term), meaning]),
  );
}

function commandText({ name, summary, rows }: CommandHelp, shared: ReadonlyMap<string, string>): string {
  const isShared = ([term = '', meaning]: Row): boolean => shared.get(term) === meaning;
  const ownRows = rows.filter((row) => !isShared(row) && row[1] !== SCENARIO_SOURCES).map(withoutRepetition);
  const flags = rows.filter(isShared).map(([term = '']) => code(term.replace(/ .*/, '')));

  const parts = [`## zablab ${name}\n`, `${summary}\n`];
  if (ownRows.length > 0) parts.push(optionsTable(ownRows));
  if (flags.length > 0) parts.push(`[Shared options](#shared-options): ${flags.join(', ')}\n`);
  return parts.join('\n');
}

interface SettingSchema {
  readonly description?: string;
}

/** Returns the keys of `ensemble:` with their descriptions. */
export function scenarioSettings(): Row[] {
  const schema = JSON.parse(JSON.stringify(buildScenarioJsonSchema()['else'])) as {
    readonly properties: { readonly ensemble: { readonly properties: Readonly<Record<string, SettingSchema>> } };
  };
  return Object.entries(schema.properties.ensemble.properties).map(([name, { description = '' }]) => [
    code(name),
    description,
  ]);
}

export async function commandsPage(): Promise<string> {
  const names = new Set(allCommands().map(({ name }) => name.replace(/ .*/, '')));
  const commands: CommandHelp[] = [];
  for (const name of names) commands.push(...(await readCommands(name)));
  const shared = findSharedOptions(commands);

  return [
    `# Commands and reference\n\nThis page lists every command and option. For examples, run \`npx zablab COMMAND --help\`. The rest of the reference has pages of its own:\n\n${OTHER_PAGES}`,
    `## Shared options\n\nA command's \`scenario\` argument can be ${SCENARIO_SOURCES}.\n\nEvery command takes \`--quiet\`, which prints only the answer. All but \`page\`, \`serve\`, and \`work\` take [\`--json\`](json.md). Where a command has \`--level\`, that sets how much it prints. Several commands also share these options:\n\n${optionsTable([...shared])}`,
    ...commands.map((command) => commandText(command, shared)),
    `## Exit codes\n\n${table(['Code', 'Meaning'], rowsOf(await helpOf('run'), 'Exit codes'))}\nA command's \`--help\` says what code 1 means for that command.\n`,
  ].join('\n');
}

/** Names each of ZooKeeper's summaries once, instead of once for each of its statistics. */
function metricsText(): string {
  const names: readonly string[] = METRIC_NAMES;
  const statistics = ['avg_', 'min_', 'max_', 'cnt_', 'sum_'];
  const percentiles = ['p50_', 'p95_', 'p99_', 'p999_'];
  const hasAll = (prefixes: readonly string[], stem: string): boolean =>
    prefixes.every((prefix) => names.includes(prefix + stem));

  const summaries = names.map((name) => name.replace(/^avg_/, '')).filter((stem) => hasAll(statistics, stem));
  const withPercentiles = summaries.filter((stem) => hasAll(percentiles, stem));
  const covered = new Set([
    ...summaries.flatMap((stem) => statistics.map((prefix) => prefix + stem)),
    ...withPercentiles.flatMap((stem) => percentiles.map((prefix) => prefix + stem)),
  ]);

  const listOf = (items: readonly string[]): string => items.map(code).join(', ');
  const rows = [
    ['None', listOf(names.filter((name) => !covered.has(name)))],
    [listOf(statistics), listOf(summaries.filter((stem) => !withPercentiles.includes(stem)))],
    [listOf([...statistics, ...percentiles]), listOf(withPercentiles)],
  ];
  return `## Metrics\n\nZablab models these metrics of ZooKeeper's \`mntr\` command, and a scenario can use them in conditions and under \`show\`. Some need a prefix, as in \`avg_fsynctime\`.\n\n${table(['Prefixes', 'Metrics'], rows)}`;
}

export async function settingsPage(): Promise<string> {
  const lists = listJson.parse(JSON.parse((await zablab(['list', '--json'])).out));
  const settings = (kind: string): string =>
    table(
      ['Setting', 'Default', 'Meaning'],
      (lists.settings ?? [])
        .filter((each) => each.kind === kind)
        .map(({ name, does, default: usual }) => [code(name), code(usual), does]),
    );

  const isDescribedBelow = ([key = '', meaning]: Row): boolean =>
    (lists.settings ?? []).some(({ name, does }) => {
      const hasSameName = code(name.replace(/^zookeeper\./, '')) === key;
      return meaning === `As in ZooKeeper: ${does}.` || (hasSameName && !DIFFERS_IN_A_SCENARIO.test(does));
    });

  const ownKeys = scenarioSettings().filter((row) => !isDescribedBelow(row));
  const sharedKeys = scenarioSettings()
    .filter(isDescribedBelow)
    .map(([key]) => key);

  return [
    '# Settings and presets\n',
    `## Scenario settings\n\nPut these keys under \`ensemble\` in a [scenario](../scenario-format.md).\n\n${table(['Key', 'Meaning'], ownKeys)}`,
    `\`ensemble\` also takes these settings, which the next two tables describe: ${sharedKeys.join(', ')}.\n`,
    `## zoo.cfg settings\n\n\`zablab serve zoo.cfg\` supports these settings, as well as \`server.N\`, \`clientPort\`, and \`dynamicConfigFile\`.\n\n${settings('zoo.cfg')}`,
    `## System properties\n\nSet these with \`zablab serve -Dname=value\`. You can also put a \`zookeeper.\` property in zoo.cfg, without that prefix.\n\n${settings('property')}`,
    `## Unsupported settings\n\nThese are the remaining settings in ZooKeeper's administrator's guide. \`serve\` ignores them, but refuses the marked ones, because ignoring those would mislead you.\n\n${table(
      ['Settings', 'Reason'],
      mergeRows(
        (lists.idleSettings ?? []).map(({ name, use, reason }) => [
          code(name),
          use === 'ignored' ? reason : `**${use}:** ${reason}`,
        ]),
      ),
    )}`,
    metricsText(),
    `## Presets\n\nA preset makes the servers behave like a ZooKeeper release, including [its known bugs](../operating.md#known-bugs-by-release). The default, \`fixed\`, is ZooKeeper's \`master\` branch with every known fix, including [Zablab's own](../concepts.md#bugs-and-presets).\n\nThe presets are ${(lists.presets ?? []).map(({ id }) => code(id)).join(', ')}.\n`,
  ].join('\n');
}

export function invariantsPage(): string {
  return [
    `# Invariants\n\nAn invariant is a rule that Zablab checks during a run, and JSON calls it a \`property\`. A correct ZooKeeper keeps them all, with two exceptions. I-APP is about your own application, and I-SYNC demands an up-to-date read after every \`sync\`, which ZooKeeper doesn't guarantee.\n\nAn ordinary run skips the invariants marked "on request". To turn one on, pass its ID or name to \`--invariant\`, or list its ID under \`check\` in the scenario.\n\n${table(
      ['ID', 'Name', 'What must hold', 'Checked'],
      PROPERTIES.map(({ id, statement, isOptional, isHunted }) => [
        id,
        code(INVARIANT_NAMES[id].name),
        statement,
        isOptional === true ? `${isHunted === true ? 'in hunts and ' : ''}on request` : 'always',
      ]),
    )}`,
    "I-LIVE's time limit begins at a `calm` or `recover` line, which every hunt's run has. In a script without one, it isn't exercised.\n",
    `## What ZooKeeper promises about sessions\n\n${table(
      ['Side', 'Promise', 'Invariant'],
      SESSION_PROMISES.map(([side, promise, ...breaks]) => [
        side,
        promise,
        [...new Set(breaks.map(({ property }) => property))].join(', '),
      ]),
    )}`,
    "I-LEASE uses each process's own clock, and excuses a delay while a thread can't run. It doesn't time expiries that `expire` forced, that follow a close request or an edit of a server's settings, or that happen in a run with real clients. No invariant checks a session's password, or that a client eventually gives up by itself, which releases before 3.9.3 never do.\n",
    FIX_PREMISES,
    `## What the invariants excuse\n\nZooKeeper allows these cases, so they aren't violations.\n\n${table(
      ['ID', 'Excused', 'Only if'],
      EXCEPTIONS.map(([id, excused, onlyIf]) => [id, excused, onlyIf]),
    )}`,
    ORDINARY_CAUSES,
  ].join('\n');
}

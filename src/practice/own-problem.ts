/** Reads a lecturer's own problem: a scenario with `problem`, which has a variant for each combination under `vary`. */

import { actionsForLine } from '../actions/line.ts';
import { resolveNodes } from '../actions/server-ref.ts';
import { formatCount, joinWithAnd } from '../base/english.ts';
import { listEntries, possibleWinners } from '../datadir/given-logs.ts';
import type { Variable } from '../scenario/experiment-keys.ts';
import { InputError, unknownNameMessage } from '../scenario/input-error.ts';
import { parseScenario, type Scenario } from '../scenario/parse-scenario.ts';
import { isAboutLogs } from '../scenario/problem-kinds.ts';
import { groupSettingsOf } from '../scenario/settings/quorum-groups.ts';
import { refuseUnread } from '../scenario/uses.ts';
import { listCombinations, overrideVariables, readScenarioYaml, withValues } from '../scenario/variables.ts';
import type { YamlPath } from '../scenario/yaml-text.ts';
import { scenarioServers } from '../simulation/ensemble-spec.ts';
import { openRun, type Run } from '../simulation/run-scenario.ts';
import { listGivenLogs } from '../simulation/scenario-logs.ts';
import { impossibleLogWarnings } from '../simulation/warnings/impossible-logs.ts';
import { poseEntries } from './entries.ts';
import { listRunning, type LogsQuestion } from './logs.ts';
import { poseOwnHistory, poseOwnReads } from './own-requests.ts';
import { hasOwnRun } from './own-run.ts';
import type { Problem } from './problem.ts';
import { poseWinners } from './winners.ts';

export interface ProblemVariant {
  /** Each variable's value, by name. */
  readonly values: Readonly<Record<string, string>>;
  readonly scenario: Scenario;
  readonly problem: Problem;
}

const VARIANTS_MAX = 1000;

/** `given` replaces the values of the file's variables. Throws InputError. */
export function readProblemVariants(text: string, file: string, given: readonly Variable[] = []): ProblemVariant[] {
  const yaml = readScenarioYaml(text, file);
  const variables = overrideVariables(yaml.variables, given, file);
  const count = variables.reduce((product, { values }) => product * values.length, 1);
  if (count > VARIANTS_MAX) {
    const message = `"vary" makes ${formatCount(count)} variants, but a problem can have at most ${formatCount(VARIANTS_MAX)}`;
    throw new InputError(yaml.written.keyPlaceOf(['vary']), message);
  }

  return listCombinations(variables).map((values) => {
    const chosen = variables.map(({ name }, i) => ({ name, values: values.slice(i, i + 1) }));
    const scenario = parseScenario(withValues(text, chosen), file);

    const named = chosen.map(({ name, values: own }) => [name, own.join()] as const);
    return { values: Object.fromEntries(named), scenario, problem: poseOwnProblem(scenario) };
  });
}

function poseOwnProblem(scenario: Scenario): Problem {
  const { document, file } = scenario;
  if (document.problem === undefined) {
    const message = 'this scenario has no "problem". Add one, such as `problem: winners`';
    throw new InputError({ file, line: 0, column: 0 }, message);
  }

  const { kind, down = [] } = document.problem;
  refuseUnread(scenario, isAboutLogs(kind) ? 'logs' : 'requests');
  const run = openRun(scenario);

  if (kind === 'winners') return poseWinners(readLogs(run, down));
  if (kind === 'entries') return poseOwnEntries(scenario, readLogs(run, down));

  if (down.length > 0) throw refuse(scenario, ['problem', 'down'], '"down" only works for winners and entries');
  return kind === 'reads' ? poseOwnReads(scenario) : poseOwnHistory(scenario);
}

function poseOwnEntries(scenario: Scenario, question: LogsQuestion): Problem {
  if (listEntries(question.logs).length > 0) return poseEntries(question, 'survive');
  throw refuse(scenario, ['problem'], 'this problem asks about entries, but every "log" is empty');
}

function readLogs(run: Run, down: readonly string[]): LogsQuestion {
  const { scenario } = run;
  const { document } = scenario;
  const logs = listGivenLogs(document);
  if (logs.length < 2) {
    const example =
      'ensemble: { servers: [{ name: s1, log: [1.1, 1.2] }, { name: s2, log: [1.1] }, { name: s3, log: [1.1] }] }';
    throw refuse(scenario, ['problem'], `this problem needs several servers with logs. For example: ${example}`);
  }

  const hasObservers = scenarioServers(document).some(({ learnerType }) => learnerType === 'OBSERVER');
  if (hasObservers || groupSettingsOf(document.ensemble).length > 0) {
    throw refuse(scenario, ['ensemble'], "a problem's servers all have one vote, so remove its observers and groups");
  }

  const servers = document.ensemble?.servers;
  const released = Array.isArray(servers) ? servers.findIndex(({ preset = 'fixed' }) => preset !== 'fixed') : -1;
  if (released !== -1) {
    const message = `a problem's key is for a correct Zab, so remove this server's "preset"`;
    throw refuse(scenario, ['ensemble', 'servers', released, 'preset'], message);
  }

  const [impossible] = impossibleLogWarnings(run);
  if (impossible !== undefined) throw new InputError(impossible.place, impossible.text);

  const names = logs.map(({ name }) => name);
  const unknown = down.find((name) => !names.includes(name));
  if (unknown !== undefined) throw refuse(scenario, ['problem', 'down'], unknownNameMessage('server', unknown, names));

  checkStaysDown(run, down);

  const question = { logs, down };
  if (possibleWinners(logs, listRunning(question)).length > 0) return question;
  throw refuse(scenario, ['problem', 'down'], 'the other servers are no majority, so nobody can win. Leave fewer down');
}

/** The problem's own script would otherwise show a run that its premise rules out. */
function checkStaysDown({ scenario, ensemble }: Run, down: readonly string[]): void {
  if (down.length === 0 || !hasOwnRun(scenario)) return;

  const downNodes = down.flatMap((name) => resolveNodes(ensemble, name, []));
  const started = scenario.lines.flatMap((line) =>
    line.verb === 'start' ? actionsForLine(ensemble, line, [], 0) : [],
  );
  const startsOne = started.some((action) => 'node' in action && downNodes.includes(action.node));
  if (!startsOne) return;

  const message = `the problem's own run would start ${joinWithAnd(down)}. Start only the others in the script`;
  throw refuse(scenario, ['problem', 'down'], message);
}

function refuse({ placeOf }: Scenario, path: YamlPath, message: string): InputError {
  return new InputError(placeOf(path), message);
}

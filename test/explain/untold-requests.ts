// If removing a request from a short script ends its violation, a step must tell it, unless it's plain setup.

import { notesOf } from '../../src/actions/note.ts';
import { makeActingLineFinder } from '../../src/explain/replay/suspects.ts';
import type { Explanation } from '../../src/explain/steps/explanation.ts';
import type { Scenario, ScriptLine } from '../../src/scenario/parse-scenario.ts';
import { countSteps, readRunKeys } from '../../src/search/shrink/document.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import { operationText } from '../../src/text/narration/operations.ts';

interface Request {
  readonly line: ScriptLine;
  readonly client: string;
  readonly command: string;
  readonly isBeforeFaults: boolean;
}

export function untoldRequestFlaws(scenario: Scenario, { steps, event, invariant }: Explanation): string[] {
  if (countSteps(readRunKeys(scenario)) > 20) return [];

  const sentences = steps.flatMap(({ title, text, sequel }) => `${title}. ${text} ${sequel}`.split('. '));
  const isNeeded = ({ line }: Request): boolean => {
    const { properties } = runToEnd(openRun({ ...scenario, lines: scenario.lines.filter((each) => each !== line) }));
    return properties.every(({ id, violation }) => id !== invariant.id || violation === null);
  };
  return listRequests(scenario, event)
    .filter(
      (request) =>
        !isPlainSetup(request) && !sentences.some((sentence) => tells(sentence, request)) && isNeeded(request),
    )
    .map(({ client, command }) => `no step tells ${client}'s ${command}`);
}

function listRequests(scenario: Scenario, end: number): Request[] {
  const run = openRun(scenario, { traced: true });
  const findLine = makeActingLineFinder(scenario.lines, run.ensemble);
  const requests: Request[] = [];
  let isBeforeFaults = true;
  const simulation = openSimulation(run, (ensemble) => {
    const line = findLine(ensemble);
    for (const note of notesOf(ensemble.world.record)) {
      if (note.type !== 'acted' || line === undefined) continue;
      const { action } = note;
      if (action.type === 'invoke') {
        const client = ensemble.clients.find(({ node }) => node === action.node)!.name;
        requests.push({ line, client, command: operationText(action.operation), isBeforeFaults });
      } else if (requests.length > 0) isBeforeFaults = false;
    }
  });

  advanceSimulation(simulation, { events: end });
  return requests;
}

function isPlainSetup({ command, isBeforeFaults }: Request): boolean {
  return isBeforeFaults && /^(create|get|sync) \/\S*( \w+)?$/.test(command);
}

function tells(sentence: string, { client, command }: Request): boolean {
  const [verb = '', ...words] = command.split(' ');
  const path = words.find((word) => word.startsWith('/'));
  const otherWordings: Record<string, string[]> = {
    create: [`'s create ${path}`, `'s create -e ${path}`],
    set: [`'s set ${path} "${words.at(-1)?.slice(0, 10)}`, `calls from set ${path} `],
    setAcl: [`'s setACL ${path}`],
    reconfig: ["'s reconfig"],
    multi: ["'s multi"],
    lock: [`acquires the lock ${path}`],
    elect: [`wins the election at ${path}`],
    take: [`takes an item from ${path}`],
    enter: [`enters the barrier ${path}`],
    'guarded-set': ['has taken the lock and writes'],
  };
  return (
    sentence.includes(client) &&
    [command.slice(0, 35), ...(otherWordings[verb] ?? [])].some((each) => sentence.includes(each))
  );
}

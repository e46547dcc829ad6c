/** Says how to test a change that affected none of a hunt's runs. */

import { escapeControlChars } from '../../base/text.ts';
import { altersScenario } from '../../explain/changed-run/changed-run.ts';
import { findMutation } from '../../mutations/catalog.ts';
import { isCustomMutation } from '../../mutations/custom-mutations.ts';
import {
  listUntestedBugs,
  withEnablingBugs,
  type ScenarioTrial,
  type UntestedBug,
} from '../../search/effect/suggest-scenario.ts';
import { ORIGINAL } from '../io/original.ts';
import { readBuiltInScenario } from '../io/scenario-input.ts';
import { packageFolder } from '../package-root.ts';
import { hashOfBundle } from '../queue/build-id.ts';
import { attempt } from '../workers/refine-task.ts';
import type { HuntJson } from './json.ts';
import { againstFlag, huntCommandText, type HuntRequest } from './request.ts';

export function withUntestedBugs(json: HuntJson): HuntJson {
  const { effects, found, aborted, script } = json;
  // A run that crashed isn't counted, although the bug may have caused that.
  if (effects === undefined || aborted.length > 0) return json;

  const unblamed = effects.filter(({ bug }) => !found.some(({ mutations }) => mutations.includes(bug)));
  // A merged hunt doesn't have the user's code, so its trials fail.
  const isAltered = ({ bug, scenario }: ScenarioTrial): boolean =>
    attempt(() => altersScenario(readBuiltInScenario(scenario), json, bug)) === true;
  return { ...json, untested: listUntestedBugs(unblamed, script, isAltered) };
}

export function untestedChangeLines(json: HuntJson, request: HuntRequest): string[] {
  const { found, untested = [], against } = json;
  if (found.length > 0) return [];

  const lines = untested.flatMap((each) => adviceForBug(each, json));
  if (against?.differed === 0 && request.against !== ORIGINAL) lines.push(...adviceForEdit(json, request));
  return lines.map((line) => escapeControlChars(line));
}

function adviceForEdit({ preset, mutations }: HuntJson, request: HuntRequest): string[] {
  const { against } = request;
  if (against !== undefined && hashOfBundle(against) === hashOfBundle(packageFolder)) {
    return [
      `The checkout in ${against} has the same code as this one. If you've committed your change, check out an earlier commit there.`,
    ];
  }
  return [
    'Write a scenario that reaches your change, or pick one from `zablab list scenarios`, and hunt from it:',
    `${commandLine('SCENARIO', preset, mutations)} ${againstFlag(request)}`,
  ];
}

function adviceForBug({ bug, suggestion }: UntestedBug, { preset, mutations }: HuntJson): string[] {
  const bugs = withEnablingBugs(mutations);
  if (suggestion === null) {
    const name = isCustomMutation(bug) && mutations.length === 1 ? 'your change' : bug;
    return [
      `Write a scenario in which ${name} makes a difference, and hunt from it:`,
      commandLine('SCENARIO', preset, bugs),
    ];
  }
  return [
    `A script can reach cases that random runs miss. Try one that consults ${suggestion.rule}:`,
    commandLine(suggestion.scenario, preset, bugs),
  ];
}

function commandLine(named: string, preset: string, bugs: readonly string[]): string {
  // Neither a merged hunt nor a scenario's own code says which file a bug came from.
  const bug = bugs.map((id) => (isCustomMutation(id) && typeof findMutation(id)?.file !== 'string' ? 'YOUR_FILE' : id));
  return `  ${huntCommandText({ named, bug, ...(preset !== 'fixed' && { preset }) })} --from-script`;
}

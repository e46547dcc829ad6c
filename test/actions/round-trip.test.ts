// Checks every verb: its line is parsed, has an effect, and the resulting action can be written as a line again.

import { expect, test } from 'vitest';
import {
  isFaultVerb,
  isControlVerb,
  VERB_DEFINED_ACTION_TYPES,
  ACTION_RECORDS,
  VERB_OF_TYPE,
  VERB_NAMES,
  type VerbDefinedAction,
  type VerbName,
} from '../../src/actions/catalog.ts';
import { actionsForLine, actionToScriptLine } from '../../src/actions/line.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { parseLiveLine } from '../../src/simulation/parse-line.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { startAll } from '../support/start-all.ts';

/** One line for each verb, with all of its fields. The other verbs take theirs from the recorded actions. */
const LINES: Readonly<Record<Exclude<VerbName, VerbDefinedAction['type'] | 'move' | 'disconnect' | 'open'>, string>> = {
  drop: '{ type: ACK, from: s1, to: s2, port: quorum, zxid: 1.2, skip: 1, times: 2 }',
  hold: '{ type: REPLY, client: alice, op: get, path: /a, result: NONODE, inFlight: true }',
  'lose-reply': '{ client: alice, op: create, path: /a/*, result: ok, skip: 1, times: 2 }',
  'lose-request': 'alice',
  release: '{ from: s1 }',
  deliver: '{ to: alice, times: 3 }',
  duplicate: '{ zxid: 1.2 }',
  delay: '{ inFlight: true, by: 20ms }',
  isolate: '[s1, alice]',
  wait: '1s',
  until: 'leader elected',
  check: 's1 serving',
  pick: 's1',
  say: 'words',
};

const examples = new Map(
  VERB_DEFINED_ACTION_TYPES.map((name) => [VERB_OF_TYPE.get(name), ACTION_RECORDS[name].example]),
);
const lineOf = (verb: VerbName): string =>
  examples.get(verb) ?? new Map<string, string>(Object.entries(LINES)).get(verb) ?? '';

const { ensemble } = openRun(parseScenario('name: x\nclients: [alice]\n', 'x.yaml'));
startAll(ensemble);
const actionsOfText = (text: string) => actionsForLine(ensemble, parseLiveLine(ensemble, text, 'line'), [], 0);
const names = ensemble.world.nodes.map(({ name }) => name);

test.for(VERB_NAMES.filter((verb) => !isControlVerb(verb)))('%s', (verb) => {
  const actions = actionsOfText(`${verb}: ${lineOf(verb)}`);
  const lines = actions.map((action) => actionToScriptLine(action, names));
  expect(lines.flatMap((line) => actionsOfText(JSON.stringify(line)))).toEqual(actions);
});

test('isFault is false for actions that undo a fault, wait, or narrate', () => {
  expect(['start', 'resume', 'heal', 'calm', 'wait', 'say', 'name-client'].filter(isFaultVerb)).toEqual([]);
  expect(['kill', 'clock', 'expire', 'drop', 'disconnect'].filter((verb) => !isFaultVerb(verb))).toEqual([]);
});

test('in a partition `rest` is every server and client that no group names', () => {
  const groupsOf = (text: string): unknown =>
    actionsOfText(`partition: ${text}`).map((action) => (action.type === 'partition' ? action.groups : null));
  expect(groupsOf('[[s1, alice], other-servers]')).toEqual(groupsOf('[[s1, alice], [s2, s3]]'));
  expect(groupsOf('[[s1], rest]')).toEqual(groupsOf('[[s1], [s2, s3, alice]]'));
});

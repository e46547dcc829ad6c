/** Reads the script of a lecturer's `reads` or `history` problem, and refuses whatever its rule doesn't cover. */

import { utf8OfBytes } from '../base/bytes.ts';
import { formatCount } from '../base/english.ts';
import { InputError } from '../scenario/input-error.ts';
import { ALL_MODIFIERS } from '../scenario/modifier-names.ts';
import { readRawSetup, type Scenario, type ScriptLine } from '../scenario/parse-scenario.ts';
import { isSameAcl } from '../zookeeper/client/zkcli-acl.ts';
import { OPEN_ACL_UNSAFE } from '../zookeeper/server/protocol.ts';
import { poseHistory, type Request } from './history.ts';
import type { Problem } from './problem.ts';
import { explainStuckRead, poseReads } from './reads-problem.ts';
import { countAnswers, findStuckRead, hasExpired, isAsked, MISSING, playWrites, type Step } from './reads.ts';

interface WrittenStep {
  readonly line: ScriptLine;
  readonly step: Step;
}

const REQUESTS_MAX = { reads: 40, history: 12 };
const CHOICES_MAX = 16;

const HISTORY_EXAMPLE = '{ alice: set /x 1, at: 1s, within: 3s }';

/** Throws InputError. */
export function poseOwnReads(scenario: Scenario): Problem {
  const written = readSteps(scenario, 'reads', ['expect']);
  const question = { zeroed: [], steps: written.map(({ step }) => step) };
  const { errors } = playWrites(question);
  const stuck = findStuckRead(question);

  for (const [i, { line, step }] of written.entries()) {
    const isWrite = step.op === 'create' || step.op === 'set' || step.op === 'delete';
    if (!isWrite && hasExpired(question.steps.slice(0, i), step.client)) {
      throw lineError(line, `${step.client}'s session has expired, so in a problem it can only try to write`);
    }

    const result = errors[i] ?? 'ok';
    if (step.op !== 'get' && line.expect?.includes(result) === false) {
      throw lineError(line, `this request's result is ${result}, so remove or change its "expect"`);
    }

    if (stuck?.step === i) throw lineError(line, `this read can't return that. ${explainStuckRead(question, stuck)}`);
  }

  if (!question.steps.some(isAsked)) {
    throw problemError(scenario, 'this problem asks nothing. Add a get without "expect"');
  }

  const count = countAnswers(question);
  if (count <= CHOICES_MAX) return poseReads(question);
  throw problemError(
    scenario,
    `its reads make ${formatCount(count)} choices, but a problem can have at most ${CHOICES_MAX}. Give some of them an "expect"`,
  );
}

/** Throws InputError. */
export function poseOwnHistory(scenario: Scenario): Problem {
  const all = readSteps(scenario, 'history', ['expect', 'at', 'within']);
  const first = all.find(({ step }) => step.op === 'create');
  if (first?.step.op !== 'create' || first.line.at !== undefined || first.line.within !== undefined) {
    throw problemError(scenario, 'a history starts with a create without a time, such as `- alice: create /x 0`');
  }

  if (first.line.expect?.includes('ok') === false) throw lineError(first.line, "a history's writes all succeed");

  const { path, value: initial } = first.step;
  const requests: Request[] = [];
  for (const each of all) if (each !== first) requests.push(readRequest(each, path, requests));

  const [asked, second] = requests.filter(({ value }) => value === '');
  if (asked === undefined || second !== undefined) {
    throw problemError(scenario, 'a history asks about one read, so exactly one get must have no "expect"');
  }

  const problem = poseHistory({ path, initial, asked, known: requests.filter((request) => request !== asked) });
  if (problem.choices.some(({ can }) => can)) return problem;
  throw problemError(scenario, "this history isn't linearizable, whatever the open read returns. Change a given read");
}

function readRequest({ line, step }: WrittenStep, path: string, earlier: readonly Request[]): Request {
  if ((step.op !== 'set' && step.op !== 'get') || step.path !== path) {
    throw lineError(line, `after its create, a history only has set and get of ${path}`);
  }

  const { at: from, within = 0 } = line;
  if (from === undefined || within === 0) {
    throw lineError(
      line,
      `a history's request needs "at" for its start and "within" for its length, as in ${HISTORY_EXAMPLE}`,
    );
  }

  if (step.op === 'set' && line.expect?.includes('ok') === false) {
    throw lineError(line, "a history's writes all succeed");
  }

  const to = from + within;
  if (earlier.some((other) => other.client === step.client && other.from < to && from < other.to)) {
    throw lineError(line, `this request overlaps another of ${step.client}'s. Give it to another client`);
  }
  return { client: step.client, op: step.op, value: step.value ?? '', from, to };
}

/** A first line that waits for the servers changes nothing, so it's allowed. */
function readSteps(scenario: Scenario, kind: 'reads' | 'history', modifiers: readonly string[]): WrittenStep[] {
  const { lines, document } = scenario;
  checkClients(scenario);

  const requests = lines[0]?.text === 'until: all serving' ? lines.slice(1) : lines;
  if (requests.length > REQUESTS_MAX[kind]) {
    throw problemError(
      scenario,
      `a ${kind} problem has at most ${REQUESTS_MAX[kind]} lines, but this has ${requests.length}`,
    );
  }

  const clients = (document.clients ?? []).map(({ name }) => name);
  return requests.map((line) => {
    const step = readStep(line);
    if (step === null || !clients.includes(step.client)) {
      const allowed =
        kind === 'reads' ? 'create, create -e, set, delete, get, sync, and expire' : 'create, set, and get';
      throw lineError(line, `a ${kind} problem only has ${allowed}, each for one client and without other options`);
    }

    const unwanted = ALL_MODIFIERS.find((name) => line[name] !== undefined && !modifiers.includes(name));
    if (unwanted !== undefined) throw lineError(line, `a line of a ${kind} problem can't have "${unwanted}"`);

    checkStep(line, step);
    return { line, step };
  });
}

/** The rule covers every choice of followers, so it would be wrong for clients that are tied to a server. */
function checkClients(scenario: Scenario): void {
  const { clients } = readRawSetup(scenario);

  for (const [i, client] of clients.entries()) {
    const key = Object.keys(client).find((each) => each !== 'name' && each !== 'count');
    if (key === undefined) continue;

    throw new InputError(
      scenario.keyPlaceOf(['clients', i, key]),
      `a problem's client can't have "${key}", because the key covers any client on any follower. To ask about this setup, use \`zablab explore\` without "problem"`,
    );
  }
}

function readStep(line: ScriptLine): Step | null {
  if (line.verb === 'expire') return { op: 'expire', client: line.value };
  if (line.verb !== 'operation' || line.showsStat || line.variant !== undefined) return null;

  const { client, operation } = line;
  if (operation.op === 'sync') return { op: 'sync', client };
  if (operation.op === 'getData' && !operation.watch) {
    return { op: 'get', client, path: operation.path, value: line.expect?.[0] ?? null };
  }

  if (operation.op === 'delete' && operation.version === -1) return { op: 'delete', client, path: operation.path };
  if (operation.op !== 'create' && operation.op !== 'setData') return null;

  const write = { client, path: operation.path, value: operation.data === null ? '' : utf8OfBytes(operation.data) };
  if (operation.op === 'setData') return operation.version === -1 ? { op: 'set', ...write } : null;

  const isEphemeral = operation.mode === 'EPHEMERAL';
  const isPlain = (isEphemeral || operation.mode === 'PERSISTENT') && isSameAcl(operation.acl, OPEN_ACL_UNSAFE);
  return isPlain ? { op: 'create', ...write, isEphemeral } : null;
}

function checkStep(line: ScriptLine, step: Step): void {
  if (!('path' in step)) return;

  if (!/^\/(?!zookeeper$)[^/]+$/.test(step.path)) {
    throw lineError(line, `a problem's znodes are its own, directly under the root, such as /a, but got ${step.path}`);
  }

  if (step.op === 'get') {
    const isOneValue =
      line.expect === undefined || (line.expect.length === 1 && !['ok', ''].includes(step.value ?? ''));
    if (!isOneValue) throw lineError(line, `a given read's "expect" is the one value that it returned`);
  } else if (step.op !== 'delete' && (step.value === '' || step.value === MISSING)) {
    throw lineError(line, `this write needs a value that a read can be told by, as in \`${step.op} ${step.path} 1\``);
  }
}

function lineError({ place }: ScriptLine, message: string): InputError {
  return new InputError(place, message);
}

function problemError({ placeOf }: Scenario, message: string): InputError {
  return new InputError(placeOf(['problem']), message);
}

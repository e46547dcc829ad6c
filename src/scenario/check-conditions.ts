/** Checks a scenario's conditions before it runs. */

import { clientRefKind, isOwnerRef } from '../actions/client-ref.ts';
import { replacePathNames } from '../actions/named-paths.ts';
import { formatServerRefs, ROLE_NAMES } from '../actions/server-ref.ts';
import { SERVER_STATE_NAMES } from '../actions/server-states.ts';
import { parseDuration } from '../base/duration.ts';
import { closestMatch } from '../base/text.ts';
import { THREAD_NAMES } from '../ensemble/thread-names.ts';
import { WORKLOAD_MEASURES } from '../measurements/measure.ts';
import { NOTE_TYPES } from '../text/narration/narrate.ts';
import { METRIC_NAMES } from '../zookeeper/server/admin/four-letter-mntr.ts';
import { formatFlowYaml } from './click.ts';
import { correctCondition, listNearestForms } from './condition-correction.ts';
import { searchConditions } from './condition-search.ts';
import { listWordForms } from './condition-words.ts';
import {
  affirmed,
  ANY_EVENT,
  CONDITION_SEPARATOR,
  NOBODY,
  parseCondition,
  WATCH_EVENT_NAMES,
  SEPARATOR_ADVICE,
  CLIENT_STATES,
  PROCESS_STATES,
  preferNames,
  type Condition,
  type ServerRefList,
} from './condition.ts';
import type { NoteMatch } from './document.ts';
import { withoutStrayDollars } from './dollar-names.ts';
import { entryText } from './error-with-fix.ts';
import { InputError, nearestName } from './input-error.ts';
import { parseLessonForm, parseStepConditions, VERDICTS } from './lesson/step-condition.ts';
import {
  fail,
  checkKnownName,
  checkPacketName,
  checkClientRefs,
  checkRefs,
  checkNamesOf,
  type Scope,
} from './name-scope.ts';
import { isKnownPath } from './paths.ts';
import { realClientConditionProblem } from './real-clients/check-real-client.ts';
import { parseRunCondition, splitConditions, isMomentary, parseConditions } from './run-condition.ts';
import { thresholdProblem } from './workloads/check-workload.ts';
import { parseThreshold } from './workloads/measurement-names.ts';

/** Checks a step's conditions. Rejects those that hold only during a single event, unless they follow `once` or `never`. */
export function checkState(text: string, scope: Scope): void {
  for (const part of splitConditions(text)) {
    const past = parseRunCondition(part) === null ? parseLessonForm(part) : null;
    if (past === null && scope.drawsHistory === true) checkVerdictSpelling(part.trim(), scope);

    if (past?.is === 'verdict') checkHistoryIsDrawn(part, scope);
    else if (past?.what.is === 'got') checkClientRefs(past.what.client, scope);
    else checkConjunction(past?.key ?? part, scope);
  }
  if (parseStepConditions(text) === null) {
    fail(scope, `"${text}" is true for only one event, but a lesson needs a condition that lasts`);
  }
}

function checkVerdictSpelling(text: string, scope: Scope): void {
  const meant = parseRunCondition(text) === null ? closestMatch(text, VERDICTS) : null;
  if (meant !== null) fail(scope, `unknown condition "${text}": did you mean ${meant}?`, { swap: [text, meant] });
}

function checkHistoryIsDrawn(verdict: string, scope: Scope): void {
  if (scope.drawsHistory === true) return;
  fail(
    scope,
    `"${verdict}" judges the history that's drawn, but this step has none. Add "figure: history" to the step in which the requests begin`,
  );
}

export function checkConjunction(text: string, scope: Scope): void {
  for (const part of splitConditions(text)) {
    const state = parseRunCondition(part);
    if (state?.is !== 'violated') checkCondition(part, scope);
    else if (state.property !== null) checkKnownName('invariant', state.property, scope.properties, scope);
  }
}

export function checkRule(text: string, scope: Scope): void {
  if (scope.path[0] === 'eventually') checkConditionOrThreshold(text, scope);
  else checkCondition(text, scope);
  if (parseConditions(text)?.some(isMomentary) === true) {
    fail(scope, `"${scope.path[0]}" needs a state, but "${text}" is a single event. Wait for it with "until" instead`);
  }
}

export function checkConditionOrThreshold(text: string, scope: Scope): void {
  const threshold = parseThreshold(text);
  // Without a workload, `app has expired below 1` is a condition on app's sessions.
  if (threshold === null || (!scope.measurements.has(threshold.name) && parseCondition(text)?.is === 'expired')) {
    return checkCondition(text, scope, true);
  }
  const problem = thresholdProblem(threshold, scope.measurements);
  if (problem !== null) fail(scope, problem.message, { value: problem.example });
}

/**
 * Throws an InputError, whose example is a correction of this condition if there is one. Any other condition would be
 * unrelated.
 */
export function checkCondition(text: string, outer: Scope, allowsThreshold = false): void {
  const scope: Scope = {
    ...outer,
    errorAt: (path, message, fix) => outer.errorAt(path, message, { ...fix, skipsDefault: true }),
  };

  const error = findConditionError(text, scope);
  if (error === null) return;

  const parsed = parseCondition(text);
  // A misspelled state is parsed as a name.
  if (error !== UNKNOWN_FORM && parsed !== null && affirmed(parsed).is !== 'same' && error.example !== null) {
    throw error;
  }

  const forms = listWordForms({
    servers: [...scope.servers, ...scope.sites, ...scope.bound],
    clients: [...scope.groups, ...scope.clients, ...scope.bound],
    paths: [],
  });

  const isValid = (each: string): boolean => findConditionError(each, scope) === null;
  const withDollars = withoutStrayDollars(text, scope).replace(
    /^((?:not |owner of )*)([\w-]+)(?=[ /])/,
    (whole, start: string, name: string) => (scope.pathNames?.includes(name) === true ? `${start}$${name}` : whole),
  );

  if (/^(?:not )?[/$]\S* *(?:==?|!==?) *[/$]\S*$/.test(text)) {
    fail(
      scope,
      `a condition can't compare two znodes or paths. Use "expect" under a create to test its path, or add "on all" if the right side is data`,
    );
  }

  const limit = allowsThreshold ? zeroAsLimit(text, scope) : null;
  const near = limit ?? withoutDoubleNegative(correctCondition(withDollars, forms, isValid), scope);
  if (near !== null) fail(scope, `unknown condition "${text}". Did you mean "${near}"?`, { swap: [text, near] });
  if (error === UNKNOWN_FORM || error.example === null) {
    explainJoined(text, scope, (part) => (isValid(part) ? part : correctCondition(part, forms, isValid)));
    explainUnsayable(text, scope, isValid);
  }

  const isUsable = (each: string): boolean =>
    isValid(each) || (allowsThreshold && scope.measurements.has(parseThreshold(each)?.name ?? ''));
  if (error !== UNKNOWN_FORM) {
    // The form is right, so only a word that was taken for a name can tell what was meant.
    const known =
      parsed?.is === 'same' ? ROLE_NAMES : forms.flatMap(({ slots }) => slots.flatMap(({ options }) => options));
    const unknown = text.split(' ').filter((word) => !known.includes(word));
    const closest = error.example === null ? searchConditions(text, unknown, scope, isUsable) : [];
    throw closest.length === 0 ? error : new InputError(error.place, error.what, withHeading(closest));
  }

  const closest = searchConditions(text, text.split(' '), scope, isUsable);
  fail(scope, `unknown condition "${text}"`, { choices: listChoices(closest, listNearestForms(text, forms)) });
}

/** A count has only limits, so `app has no errors` and `app has errors = 0` become `app has errors below 1`. */
function zeroAsLimit(text: string, { measurements }: Scope): string | null {
  const [, workload, afterNo, beforeZero] = /^(\S+) has (?:(?:no|0) (\S+)|(\S+) (?:==? )?0)$/.exec(text) ?? [];
  const measure = afterNo ?? beforeZero;
  if (measure === undefined || measurements.get(`${workload} ${measure}`) !== 'count') return null;

  return `${workload} has ${measure} below 1`;
}

/** More forms than this would bury a close match. */
const FORMS_BESIDE_MATCH_MAX = 3;

function listChoices(closest: readonly string[], forms: readonly string[]): string[] {
  if (closest.length === 0) return ['Write it in one of these forms:', ...forms];
  if (forms.length > FORMS_BESIDE_MATCH_MAX) return withHeading(closest);
  return [...withHeading(closest), 'Or write it in one of these forms:', ...forms];
}

function withHeading(closest: readonly string[]): string[] {
  return closest.length === 0 ? [] : ['These conditions come closest:', ...closest];
}

/** For several servers or clients, the two don't cancel: `not all is not down` means that some are down. */
function withoutDoubleNegative(text: string | null, { servers, clients }: Scope): string | null {
  const [, name = '', state] = /^not (\S+) is not (down|connected)$/.exec(text ?? '') ?? [];
  return servers.includes(name) || clients.includes(name) ? `${name} is ${state}` : text;
}

/** Throws if the text joins several conditions. `correct` returns the valid form of one, or null. */
function explainJoined(text: string, scope: Scope, correct: (part: string) => string | null): void {
  const written = text.split(/ (?:&&|and) /);
  if (written.length === 1) return;

  const parts = written.map(correct).filter((part) => part !== null);
  const hasSeparator = text.includes(CONDITION_SEPARATOR);
  if (parts.length < written.length) return hasSeparator ? fail(scope, SEPARATOR_ADVICE) : undefined;

  const key = scope.path.at(-1);
  const message = hasSeparator ? SEPARATOR_ADVICE : `"and" doesn't join conditions, so give each its own line`;
  if (key === 'check') fail(scope, message, { value: parts });

  const isListed = ['script', 'expect', 'always', 'eventually'].includes(String(scope.path[0]));
  const lines = parts.map((part) => `- ${entryText(key === 'until' ? { until: part } : part)}`);
  fail(scope, message, isListed && (key === 'until' || typeof key === 'number') ? { choices: lines } : {});
}

/** Throws if the text asks for something that a single condition can't say. */
function explainUnsayable(text: string, scope: Scope, isValid: (text: string) => boolean): void {
  if (text.split(/ (?:\|\||or) /).filter(isValid).length > 1) {
    fail(scope, `conditions can't be joined with "or". To count, write "1 of s1, s2 are LEADING"`);
  }

  if (/^no (?:data|writes?|updates?)(?: (?:is|are|was|were))? (?:lost|loss)$/.test(text)) {
    fail(
      scope,
      `"${text}" needs no line, because every run fails if a committed write is lost (I-LOSS). To test one znode, write "PATH = DATA on all"`,
    );
  }

  const [, client] = /^(?:not )?(\S+) .*\b(?:Expired|Disconnected|SyncConnected)\b/.exec(text) ?? [];
  if (client !== undefined && isValid(`${client} received no events`)) {
    fail(
      scope,
      `only znodes' events can be counted. Write "${client} is not connected", or "${client} noted client-expired" for the moment when it learns of an expiry`,
    );
  }

  const [, path, not, word] = /^([/$]\S*) is (not )?(\S+)(?: on .+)?$/.exec(text) ?? [];
  const comparison = `${path} ${not === undefined ? '=' : '!='} ${word} on all`;
  if (path !== undefined && isValid(comparison)) {
    fail(
      scope,
      `"${word}" isn't a client, a client's state, ephemeral, or persistent. To compare data, write "${comparison}"`,
      {
        choices: withHeading(searchConditions(text, [word ?? ''], scope, isValid)),
      },
    );
  }

  if (scope.path.at(-1) === 'until' && parseDuration(text) !== null) {
    fail(scope, `"until" waits for a condition, but "${text}" is a duration`, { key: 'wait' });
  }

  const [, condition = '', key, time = ''] = /^(.+) (within|for|after) (\d.*)$/.exec(text) ?? [];
  if (parseDuration(time) === null || !isValid(condition)) return;

  if (key === 'within' && scope.path[0] === 'script' && typeof scope.path.at(-1) === 'string') {
    fail(scope, '"within" is a key of its own, beside "until"', {
      key: 'until',
      value: condition,
      beside: { within: time },
    });
  }

  fail(
    scope,
    `a condition has no time of its own. Put "wait: ${time}" before it, or list it under "always" to check it after every event`,
  );
}

const UNKNOWN_FORM = 'unknown-form';

function findConditionError(text: string, scope: Scope): InputError | typeof UNKNOWN_FORM | null {
  try {
    checkNotThreshold(text, scope);
    const parsed = parseCondition(text);
    if (parsed === null || hasWordsInPath(parsed, scope)) return UNKNOWN_FORM;

    if (parsed.is === 'not') checkDeniable(parsed.what, scope);
    checkNamesInCondition(affirmed(parsed), scope);
    return null;
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

/**
 * A path may have spaces, so `received` would take "/k once" for one. That's only meant if the script creates such
 * paths. If they can't be listed, the run decides, unless a misread path would make the condition hold.
 */
function hasWordsInPath(parsed: Condition, { paths }: Scope): boolean {
  const condition = affirmed(parsed);
  if (condition.is !== 'received' || !condition.path.includes(' ')) return false;
  if (paths !== null) return !paths.some((path) => path.includes(' '));

  const holdsWithoutEvents = parsed.is === 'not' || condition.times === 0;
  return holdsWithoutEvents && / (?:once|twice|times?)$/.test(condition.path);
}

function checkDeniable(what: Condition, scope: Scope): void {
  if (!isMomentary(what)) return;
  const match =
    what.is === 'noted' ? { note: what.match['note'], ...what.match, at: formatServerRefs(what.nodes) } : null;
  const entry = { trace: match ?? { note: 'NOTE' }, times: '0' };
  const advice = `To say that it never happens, put ${formatFlowYaml(entry)} under "expect"`;
  const isEntry = match !== null && scope.path[0] === 'expect' && scope.path.length === 2;
  fail(
    scope,
    `"not" can't deny a condition that's true for only one event, because nearly every moment would pass. ${advice}`,
    isEntry ? { value: entry } : {},
  );
}

function checkNotThreshold(text: string, scope: Scope): void {
  if (text.startsWith('not ') && scope.measurements.has(parseThreshold(text.slice('not '.length))?.name ?? '')) {
    fail(scope, `a limit can't follow "not". Use "above" or "below" for the other side`);
  }

  if (parseCondition(text)?.is === 'expired' && !scope.measurements.has(parseThreshold(text)?.name ?? '')) return;
  if (scope.measurements.has(parseThreshold(text)?.name ?? '')) {
    fail(
      scope,
      `"${text}" compares a measurement, which only works in "check", in "eventually", or as a plain entry of "expect"`,
    );
  }

  const [, workload = '', measure = ''] = /^(\S+) (?:has )?(\S+) (?:above|below) /.exec(text) ?? [];
  if (scope.measurements.has(`${workload} p50`) && !scope.servers.includes(workload)) {
    checkKnownName('measurement', measure, Object.keys(WORKLOAD_MEASURES), scope);
    fail(scope, `the limit in "${text}" must be a duration, a rate such as 100/s, or a count`, {
      value: `${workload} has outage below 10s`,
    });
  }
}

function checkNamesInCondition(parsed: Condition, scope: Scope): void {
  const names = [...scope.servers, ...scope.sites, ...scope.bound];
  const clients = [...scope.clients, ...scope.groups, ...scope.realClients.named];
  const condition = preferNames(
    parsed,
    (word, mayBeClient) => names.includes(word) || (mayBeClient && clients.includes(word)),
  );

  if ('servers' in condition) checkSubjects(condition, scope);
  const problem = realClientConditionProblem(condition, scope.realClients);
  if (problem !== null) fail(scope, problem);
  if ('client' in condition) checkClients(condition.client, scope);
  if ('path' in condition && condition.path.startsWith('$')) checkPathName(condition.path, scope);
  if ('path' in condition) checkSlashes(condition.path, scope);
  checkOperands(condition, scope);
}

/** No znode has such a path, so a check of its absence would always pass. */
function checkSlashes(path: string, scope: Scope): void {
  const meant = path.replaceAll(/\/+/g, '/').replace(/(?<=.)\/$/, '');
  if (meant === path) return;

  fail(scope, `a znode's path can't end in a slash, or have two in a row, but got "${path}"`, { swap: [path, meant] });
}

/** A real client can also be named by its address, its session, or an ephemeral znode. */
function checkClients(text: string, scope: Scope): void {
  if (scope.outside.length === 0 || clientRefKind(text) === 'name') {
    checkClientRefs(text, { ...scope, clients: [...scope.clients, ...scope.realClients.named] });
  }
}

export function checkPathName(path: string, scope: Scope): void {
  const { pathNames = [] } = scope;
  if (replacePathNames(path, pathNames, () => '/').startsWith('/')) return;

  const [name = ''] = /[\w-]+/.exec(path) ?? [];
  const near = nearestName(name, pathNames);
  fail(
    scope,
    `no earlier create has "as: ${name}", so ${path} isn't a path`,
    near === null ? {} : { swap: [`$${name}`, `$${near}`] },
  );
}

function checkPathIsCreated(path: string, scope: Scope): void {
  if (scope.paths === null || replacePathNames(path, scope.pathNames ?? [], () => '') !== path) return;
  if (isKnownPath(path, scope.paths)) return;
  const better = nearestName(path, scope.paths);
  fail(
    scope,
    `no script line creates ${path}`,
    better === null ? {} : { swap: [path, better.replace(/\*$/, '0000000000')] },
  );
}

export function checkNote(match: NoteMatch, scope: Scope): void {
  const { note, at } = match;
  if (note === undefined) {
    fail(scope, '"note" is missing. It names the type of trace record to match', {
      at: [...scope.path, 'note'],
      value: 'committed',
    });
  }
  checkKnownName('note', note, NOTE_TYPES, scope);
  if (at !== undefined) checkRefs(at, scope, true);
}

function checkSubjects(condition: Extract<Condition, { readonly servers: ServerRefList }>, scope: Scope): void {
  const state = 'state' in condition ? condition.state : '';
  if (CLIENT_STATES.includes(state)) checkClientRefs(formatServerRefs(condition.servers), scope);
  else checkNamesOf(condition.servers, scope, condition.is === 'same' || PROCESS_STATES.includes(state));
}

/** A misspelled state was parsed as a name, so the message must suggest states too. */
function checkComparedNames({ servers, others }: Extract<Condition, { readonly is: 'same' }>, scope: Scope): void {
  const isClient = servers.some(({ name }) => isOwnerRef(name) || [...scope.clients, ...scope.groups].includes(name));
  if (isClient) {
    return checkClientRefs(
      formatServerRefs(others),
      { ...scope, groups: [...CLIENT_STATES, ...PROCESS_STATES, ...scope.groups] },
      'state or client',
    );
  }
  const isBound = servers.some(({ name }) => scope.bound.includes(name));
  checkNamesOf(others, { ...scope, servers: [...SERVER_STATE_NAMES, ...scope.servers] }, isBound, 'state or server');
}

function checkOperands(condition: Condition, scope: Scope): void {
  switch (condition.is) {
    case 'same':
      return checkComparedNames(condition, scope);
    case 'in-flight':
      checkPacketName(condition.packet, scope);
      for (const refs of [condition.from, condition.to]) checkNamesOf(refs, scope, true);
      return;
    case 'received':
      return condition.event === ANY_EVENT
        ? undefined
        : checkKnownName('watch event', condition.event, WATCH_EVENT_NAMES, scope);
    case 'did':
      return checkKnownName('thread', condition.thread, THREAD_NAMES, scope);
    case 'reports':
      return checkClientRefs(formatServerRefs(condition.nodes), scope);
    case 'metric':
      return checkKnownName('metric', condition.metric, METRIC_NAMES, scope);
    case 'noted':
      checkNote(condition.match, scope);
      return checkNamesOf(condition.nodes, scope, true);
    case 'node':
      return condition.exists ? checkPathIsCreated(condition.path, scope) : undefined;
    case 'fact':
      if ('clients' in condition.fact && condition.fact.clients !== NOBODY) checkClients(condition.fact.clients, scope);
      return checkPathIsCreated(condition.path, scope);
    case 'expired':
      return condition.clients === null ? undefined : checkClients(condition.clients, scope);
    default:
  }
}

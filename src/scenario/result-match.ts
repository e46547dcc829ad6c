/** Compares the result of an operation with the script's expectation. */

import { utf8OfBytes, type Bytes } from '../base/bytes.ts';
import { compareText } from '../base/text.ts';
import { parseZxid, zxidText } from '../base/zxid.ts';
import { withoutPadding } from '../text/narration/operations.ts';
import type { Submission } from '../zookeeper/client/items.ts';
import { errorOf, type OperationResult, type SequenceOutcome } from '../zookeeper/client/sequence.ts';
import { formatAcl } from '../zookeeper/client/zkcli-acl.ts';
import { STAT_FIELDS, type ErrorCode, type Result } from '../zookeeper/server/protocol.ts';
import { parseCondition } from './condition.ts';

/** All error codes. Omitting one is a compile error. */
const ERRORS: Readonly<Record<ErrorCode, true>> = {
  OK: true,
  SYSTEMERROR: true,
  RUNTIMEINCONSISTENCY: true,
  DATAINCONSISTENCY: true,
  CONNECTIONLOSS: true,
  MARSHALLINGERROR: true,
  UNIMPLEMENTED: true,
  OPERATIONTIMEOUT: true,
  BADARGUMENTS: true,
  UNKNOWNSESSION: true,
  NEWCONFIGNOQUORUM: true,
  RECONFIGINPROGRESS: true,
  NONODE: true,
  NOAUTH: true,
  BADVERSION: true,
  NOCHILDRENFOREPHEMERALS: true,
  NODEEXISTS: true,
  NOTEMPTY: true,
  SESSIONEXPIRED: true,
  INVALIDCALLBACK: true,
  INVALIDACL: true,
  AUTHFAILED: true,
  SESSIONMOVED: true,
  NOTREADONLY: true,
  EPHEMERALONLOCALSESSION: true,
  NOWATCHER: true,
  REQUESTTIMEOUT: true,
  RECONFIGDISABLED: true,
  SESSIONCLOSEDREQUIRESASLAUTH: true,
  QUOTAEXCEEDED: true,
  THROTTLEDOP: true,
};

export const RESULT_NAMES: readonly string[] = ['ok', ...Object.keys(ERRORS)];

const FIELD = /^(\w+) = (\S+)$/;
/** zkCli prints these two under other names, and the zxids with a capital, as in cZxid. */
const ZKCLI_FIELDS: ReadonlyMap<string, string> = new Map([
  ['dataversion', 'version'],
  ['aclversion', 'aversion'],
]);

/** Operations that print nothing, or only a Stat. */
const OPS_WITHOUT_OUTPUT: readonly Submission['op'][] = [
  'delete',
  'deleteContainer',
  'exists',
  'setData',
  'setACL',
  'sync',
  'auth',
  'addWatch',
  'checkWatches',
  'removeWatches',
  'closeSession',
  'unlock',
  'resign',
  'leave',
  'guarded-set',
];
const OPS_WITH_STAT: readonly Submission['op'][] = ['exists', 'setData', 'setACL'];

/**
 * Checks an expected result before the run. Returns the valid choices if the operation can never have this result,
 * otherwise null.
 */
export function choicesIfImpossibleResult({ op }: Submission, text: string): readonly string[] | null {
  if (!OPS_WITHOUT_OUTPUT.includes(op)) return null;
  if (OPS_WITH_STAT.includes(op) && FIELD.test(text)) {
    return statFieldIn(text) === null ? STAT_FIELDS.map((each) => `${each} = VALUE`) : null;
  }
  return RESULT_NAMES.includes(text) ? null : RESULT_NAMES;
}

/** Client libraries spell a result in their own ways, such as NoNodeException, NoNodeError, or NO_NODE. */
function resultNamed(text: string): string | undefined {
  const letters = text.replace(/^KeeperException\W|[_ -]/g, '').toUpperCase();
  return RESULT_NAMES.find((name) =>
    ['', 'EXCEPTION', 'ERROR'].some((suffix) => name.toUpperCase() + suffix === letters),
  );
}

/** What to write instead of an expected result that's probably not meant as data; null for any other. */
export function adviseOnExpectedResult(
  text: string,
  operation?: Submission,
): { readonly text: string; readonly result?: string } | null {
  const denied = /^(?:not|!=|no) (.+)$/.exec(text)?.[1];
  const name = resultNamed(text);
  if (name !== undefined && name !== text && text !== 'OK') return { text: `Write "expect: ${name}"`, result: name };

  if (/^(?:success|succeeds|exists|(?:not|no) error)$/.test(text) || (resultNamed(denied ?? '') ?? 'ok') !== 'ok') {
    return { text: 'To expect success, write "expect: ok"', result: 'ok' };
  }

  if (/^(?:error|fails?|failure|not ok|missing)$/i.test(text)) {
    return { text: 'Name the error, such as NONODE, or list several' };
  }

  if (denied !== undefined && operation?.op.startsWith('getChildren') === true && 'path' in operation) {
    return { text: adviseOnDeniedListing(denied, operation.path) };
  }

  if (denied !== undefined) {
    return { text: `"expect" can't be negated, but a condition can, as in "check: /a != ${denied} on all"` };
  }

  return /^[/$]/.test(text) && parseCondition(text) !== null
    ? { text: `A condition needs a line of its own: "check: ${text}"` }
    : null;
}

/** A list of children isn't data, so `!=` can't check it. */
function adviseOnDeniedListing(denied: string, path: string): string {
  if (/^(?:child(?:ren)?|entries|items|z?nodes)$/.test(denied)) return 'To expect no children, write expect: ""';

  const child = `${path.replace(/\/$/, '')}/${denied}`;
  return `"expect" can't be negated, but a condition can, as in "check: ${child} missing on all"`;
}

/**
 * Whether a result meets the expectation: `ok`, an error code, the printed text, or a field of the Stat such as
 * `version = 3`.
 */
export function matchesResult(text: string, answer: OperationResult): boolean {
  const error = errorOf(answer);
  if (text === error || (text === 'ok' && error === 'OK')) return true;

  const { result } = answer;
  if (error !== 'OK' || result === null) return false;
  if (resultText(result) === text) return true;

  const field = statFieldIn(text);
  const value = FIELD.exec(text)?.[2];
  if (field === null || value === undefined) return false;

  const actual = statField(result, field);
  return actual !== null && (actual === value || isSameNumber(field, actual, value));
}

/** zkCli prints zxids and sessions in hex, and client libraries print them in decimal. */
function isSameNumber(field: string, actual: string, expected: string): boolean {
  if (!/^(?:\d+|0x[\da-f]+)$/i.test(expected)) return false;
  if (field === 'ephemeralOwner') return BigInt(expected) === BigInt(`0x${actual}`);
  return Number(expected) === (field.endsWith('zxid') ? parseZxid(actual) : Number(actual));
}

/** Like `matchesResult`, for a command that consists of several requests. */
export function matchesSequenceResult(text: string, { error, output }: SequenceOutcome): boolean {
  return text === error || (error === 'OK' && (text === 'ok' || outputText(output) === text));
}

/** Returns the field of the Stat that an expectation names; null if it names none. */
export function statFieldIn(text: string): string | null {
  const written = FIELD.exec(text)?.[1]?.toLowerCase();
  if (written === undefined) return null;

  return ZKCLI_FIELDS.get(written) ?? STAT_FIELDS.find((field) => field.toLowerCase() === written) ?? null;
}

/** If the expectation names a field of the Stat, returns it with its actual value, such as `version = 0`. */
export function describeStatField(text: string, { result }: OperationResult): string | null {
  const field = statFieldIn(text);
  const value = field === null || result === null ? null : statField(result, field);
  return value === null ? null : `${field} = ${value}`;
}

function statField(result: Result, field: string): string | null {
  const stat = 'stat' in result ? result.stat : null;
  const found: readonly [string, unknown] | undefined = Object.entries(stat ?? {}).find(([key]) => key === field);
  if (found === undefined) return null;

  const [key, value] = found;
  return key.endsWith('zxid') && typeof value === 'number' ? zxidText(value) : String(value);
}

/** Describes the actual result, for the message of a failed expectation. */
export function describeResult(answer: OperationResult): string {
  const error = errorOf(answer);
  return error === 'OK' ? withoutPadding(resultText(answer.result) ?? 'ok') : error;
}

export function describeSequenceResult({ error, output }: SequenceOutcome): string {
  return error === 'OK' ? outputText(output) : error;
}

/** Text that the operation prints, such as data, a path or names; null if it prints none. */
function resultText(result: Result | null): string | null {
  switch (result?.op) {
    case 'getData':
    case 'reconfig':
      return dataText(result.data);
    case 'getChildren':
    case 'getChildren2':
      return result.children.toSorted(compareText).join(', ');
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
      return result.path;
    case 'getACL':
      return formatAcl(result.acl);
    case 'getAllChildrenNumber':
      return String(result.totalNumber);
    case 'getEphemerals':
      return result.ephemerals.join(', ');
    case 'whoAmI':
      return result.clientInfo.map(({ scheme, user }) => `${scheme}: ${user}`).join(', ');
    case 'multiRead':
      return result.results.map(describeResult).join('; ');
    default:
      return null;
  }
}

function dataText(data: Bytes | null): string {
  return data === null ? 'null' : utf8OfBytes(data);
}

/** Text that a command of several requests prints: paths, or a quota and its usage. 'ok' if it prints nothing. */
function outputText(output: SequenceOutcome['output']): string {
  const texts = output.map((each) => {
    if (each.key === 'path') return each.path;
    return each.key === 'quota' ? `${each.limits} used ${each.usage}` : each.key;
  });
  return texts.length === 0 ? 'ok' : texts.join(', ');
}

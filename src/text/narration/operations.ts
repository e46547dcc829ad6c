/** User-facing text for client operations and their results. */

import { utf8OfBytes, type Bytes } from '../../base/bytes.ts';
import { pluralize } from '../../base/english.ts';
import { compareText } from '../../base/text.ts';
import type { Submission } from '../../zookeeper/client/items.ts';
import { isSequence, type OutputLine } from '../../zookeeper/client/sequence.ts';
import { formatAcl } from '../../zookeeper/client/zkcli-acl.ts';
import { formatOperation, isClientOperation } from '../../zookeeper/client/zkcli-print.ts';
import type { Operation, Result } from '../../zookeeper/server/protocol.ts';
import { byteSizeText } from '../byte-size.ts';
import { describeSaslResult, saslStepText } from './authentication.ts';

/** Cached because a multi can have thousands of operations, and the web app describes it again on every view update. */
const multiTexts = new WeakMap<Operation, string>();

/** Returns the operation as a zkCli command, or its name if zkCli has no such command. */
export function operationText(operation: Operation | Submission): string {
  if (operation.op === 'multi') {
    const text = multiTexts.get(operation) ?? withoutPadding(formatOperation(operation));
    multiTexts.set(operation, text);
    return text;
  }

  if (operation.op === 'sasl') return saslStepText(operation.outcome);
  if (operation.op === 'auth' && operation.digestId !== undefined) {
    return `addauth digest ${operation.digestId.replace(/:[^:]*$/, '')}:***`;
  }

  if (isSequence(operation) || isClientOperation(operation)) return withoutPadding(formatOperation(operation));
  return 'path' in operation && operation.path !== null ? `${operation.op} ${operation.path}` : operation.op;
}

/** Summarizes the result of an operation. */
export function describeResult(error: string, result: Result | null): string {
  if (result !== null && 'results' in result) return describeMultiResults(result.results);
  if (result?.op === 'sasl') return describeSaslResult(error, result.outcome);
  if (error !== 'OK') return error;
  if (result === null) return 'ok';

  switch (result.op) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
      return `created ${result.path}`;
    case 'getData':
      return result.data === null ? 'null' : `${dataText(result.data)} (version ${result.stat.version})`;
    case 'getChildren':
    case 'getChildren2':
      return `[${result.children.toSorted(compareText).join(', ')}]`;
    case 'setData':
      return `ok (version ${result.stat.version})`;
    case 'setACL':
      return `ok (ACL version ${result.stat.aversion})`;
    case 'exists':
      return `exists (version ${result.stat.version})`;
    case 'getACL':
      return formatAcl(result.acl);
    case 'getAllChildrenNumber':
      return String(result.totalNumber);
    case 'getEphemerals':
      return `[${result.ephemerals.join(', ')}]`;
    case 'whoAmI':
      return result.clientInfo.map(({ scheme, user }) => `${scheme}: ${user}`).join(', ');
    case 'reconfig':
      return `configuration ${result.data === null ? 'null' : dataText(result.data)}`;
    default:
      return 'ok';
  }
}

function dataText(data: Bytes): string {
  return `"${withoutPadding(utf8OfBytes(data))}"`;
}

/** `size` pads data with up to millions of dots. */
export function withoutPadding(text: string): string {
  return text.replace(/\.{80}\.*/g, (dots) => `...(${byteSizeText(dots.length)} of padding)`);
}

/**
 * Lists the results of a multi's operations. If one failed, the `ok` of those before it only means that they were
 * rolled back.
 */
function describeMultiResults(results: readonly { readonly error: string; readonly result: Result | null }[]): string {
  const list = `{ ${results.map(({ error, result }) => describeResult(error, result)).join('; ')} }`;
  return results.every(({ error }) => error === 'OK') ? list : `${list} (nothing was applied)`;
}

/** Summarizes the result of a command that sends several requests. */
export function describeOutput(error: string, output: readonly OutputLine[]): string {
  const lines = output.map(outputText);
  if (error !== 'OK') return [error, ...lines].join('; ');
  return lines.length === 0 ? 'ok' : lines.join(', ');
}

export function outputText(line: OutputLine): string {
  switch (line.key) {
    case 'path':
      return line.path;
    case 'quota':
      return `quota ${line.limits}, used ${line.usage}`;
    case 'no-quota':
      return `${line.path} has no quota`;
    case 'beyond-quota':
      return line.limit === 'count'
        ? `it already has ${pluralize(line.usage, 'znode')}`
        : `it already holds ${pluralize(line.usage, 'byte')}`;
    case 'other-quota':
      return `its ${line.where} ${line.path} already has a quota`;
    case 'not-all-deleted':
      return "some znodes in the subtree couldn't be deleted";
    case 'written':
      return `wrote ${line.path} while holding ${line.lock}`;
    case 'acl-not-set':
      return `${line.path}: ${line.error}`;
    default:
      return '';
  }
}

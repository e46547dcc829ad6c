/**
 * Says what's wrong with a zkCli command. It's apart from the parser, which workloads bring into the home page's
 * download.
 */

import type { CommandFault, Expectation } from '../zookeeper/client/command-error.ts';

/** Describes an argument that's missing or doesn't have the required form. */
function argument(name: string, form: string): (fault: CommandFault) => string {
  return (fault) =>
    isMissing(fault) ? `${name} is missing. It must be ${form}` : `${name} must be ${form}, but got "${fault.found}"`;
}

const MESSAGES: Readonly<Record<Expectation, (fault: CommandFault) => string>> = {
  command: (fault) =>
    `${fault.found === '' ? 'the command is missing' : `unknown command "${fault.found}"`}. ${suggestion(fault)}`,
  'multi-command': (fault) => `"${fault.found}" isn't allowed between these braces. ${suggestion(fault)}`,
  path: () => 'the path is missing',
  data: () => 'the data is missing',
  version: argument('the version', 'a 32-bit integer'),
  'config-version': argument('the configuration version', 'a hexadecimal number'),
  ttl: argument('the TTL', 'between 1 and 1099511627775 milliseconds'),
  'batch-size': argument('the batch size', 'an integer from 0 to 2147483647'),
  'watch-mode': argument('the watch mode', 'PERSISTENT or PERSISTENT_RECURSIVE'),
  acl: argument('the ACL', 'a comma-separated list of scheme:id:permissions'),
  permissions: ({ found }) => `the permissions must be letters from cdrwa or a number, but got "${found}"`,
  scheme: () => 'the authentication scheme is missing. Name one, such as digest',
  limit: () => 'the limit is missing. Give -n, -b, -N, or -B and a value',
  'node-count': argument('the znode count', 'an integer from 1 to 2147483647'),
  'byte-count': argument('the byte count', 'an integer from 0 to 9007199254740991'),
  participants: argument('the number of participants', 'an integer from 1 to 2147483647'),
  'quota-path': ({ found }) => `"${found}" can't have a quota. Use a path other than / and outside /zookeeper/quota`,
  servers: () => 'the servers are missing. List them after -add, -remove, or -members, separated by commas',
  alone: ({ found, choices }) => `${found} can't be combined with ${choices.join(' or ')}`,
  option: ({ found, choices }) =>
    `unknown option "${found}". ${choices.length === 0 ? 'This command has no options' : `This command takes ${choices.join(', ')}`}. If data starts with a dash, put -- before the path`,
  'version-option': ({ found }) => `unexpected argument "${found}". Since 3.5, a version goes after -v`,
  'watch-option': ({ found }) =>
    `unexpected argument "${found}". Use -w to set a watch, and put quotes around a path that contains spaces`,
  'server-name': ({ found }) => `simulated servers have names instead of ports, but got "${found}"`,
  'one-server': ({ found }) => `connect takes one server and no chroot, but got "${found}"`,
  base64: ({ found }) => `with -b, the data must be padded base64, but got "${found}"`,
  end: ({ found }) => `unexpected argument "${found}". Put quotes around data that contains spaces`,
  'closing-quote': ({ found }) => `the closing quote is missing after ${found}`,
  blank: ({ found }) => `a space must follow the closing quote, but got "${found}"`,
  'opening-brace': () => 'the opening brace is missing. Put the operations between { and }',
  'closing-brace': () => 'the closing brace is missing',
  'leading-slash': ({ found }) => `the path must start with a slash, but got "${found}"`,
  'no-trailing-slash': ({ found }) => `the path "${found}" must not end with a slash`,
  'node-name': ({ found }) =>
    `the path "${found}" has an empty or relative segment. Remove the extra slash, ".", or ".." from it`,
  'path-character': ({ found }) =>
    `a path can't contain the character U+${found.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`,
};

export function describeCommandFault(fault: CommandFault): string {
  return MESSAGES[fault.expected](fault);
}

/** Whether the command ends where the argument should be. Between braces, it ends at ; or }. */
function isMissing({ found }: CommandFault): boolean {
  return found === '' || found === ';' || found === '}';
}

function suggestion({ choices, nearest }: CommandFault): string {
  return nearest === null ? `Expected one of ${choices.join(', ')}` : `Did you mean ${nearest}?`;
}

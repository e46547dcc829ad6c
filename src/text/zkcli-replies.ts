/** What a client's console prints for a reply, with the wording of each command's class in org.apache.zookeeper.cli. */

import { unreachable } from '../base/assert.ts';
import { base64OfBytes } from '../base/base64.ts';
import { bytesOfUtf8, noBytes, utf8OfBytes, type Bytes } from '../base/bytes.ts';
import type { ClientFact } from '../zookeeper/client/note.ts';
import type { OutputLine } from '../zookeeper/client/sequence.ts';
import { CONFIG_NODE } from '../zookeeper/client/zkcli-operations.ts';
import { formatResult } from '../zookeeper/client/zkcli-result.ts';
import type { CommandVariant } from '../zookeeper/client/zkcli.ts';
import { dateText } from '../zookeeper/server/config/java-text.ts';
import type { Operation } from '../zookeeper/server/protocol.ts';
import { limitsPath } from '../zookeeper/server/tree/quota.ts';
import { outputText } from './narration/operations.ts';
import { keeperErrorText, zkCliErrorText, zkCliOutputLines } from './zkcli-output.ts';

type Reply = Extract<ClientFact, { readonly type: 'client-returned' }>;
type SequenceReply = Extract<ClientFact, { readonly type: 'client-sequence-done' }>;

/** The second line is ours. */
export const NOT_CONNECTED: readonly string[] = ['Not connected', 'Type “connect” to open a new session.'];

/**
 * A real ensemble lists its servers in /zookeeper/config even if it can't be reconfigured, so an empty line would
 * mislead.
 */
const EMPTY_CONFIG: readonly string[] = [
  'Zablab lists the servers here only with “reconfigEnabled: true”. Type “conf” for a server’s configuration.',
];

const WATCH_WORD_WARNINGS: Readonly<Partial<Record<Operation['op'], string>>> = {
  getData: "'get path [watch]' has been deprecated. Please use 'get [-s] [-w] path' instead.",
  exists: "'stat path [watch]' has been deprecated. Please use 'stat [-w] path' instead.",
  getChildren2: "'ls path [watch]' has been deprecated. Please use 'ls [-w] path' instead.",
};

/** These say what went wrong, so zkCli prints no error code with them. */
const EXPLANATIONS: readonly OutputLine['key'][] = ['no-quota', 'other-quota', 'not-all-deleted'];

export function replyLines(reply: Reply, showsStat: boolean, variant: CommandVariant | undefined): readonly string[] {
  const { operation, error, result } = reply;
  // ZooKeeper.close swallows its errors.
  if (operation.op === 'closeSession') return [];
  if (operation.op === 'reconfig' && error !== 'OK') return [zkCliErrorText(error, '')];

  const isConfig = operation.op === 'getData' && operation.path === CONFIG_NODE;
  if (isConfig && result?.op === 'getData' && result.data === noBytes && !showsStat) return EMPTY_CONFIG;

  const view = formatResult({ operation, showsStat }, error, result, dateText);
  const isData = view.key === 'data' && result?.op === 'getData';
  const shown = isData ? { ...view, text: dataText(result.data ?? bytesOfUtf8('null'), variant) } : view;
  const heading = headingOf(reply, variant);
  return [...(heading === undefined ? [] : [heading]), ...zkCliOutputLines(shown)];
}

/** The line that some commands print before their result. */
function headingOf({ operation, error }: Reply, variant: CommandVariant | undefined): string | undefined {
  if (variant === 'watch-word') return WATCH_WORD_WARNINGS[operation.op];
  if (operation.op === 'reconfig') return 'Committed new configuration:';

  const isCreate = 'acl' in operation && 'mode' in operation;
  return isCreate && error === 'INVALIDACL' ? keeperErrorText(error, operation.path) : undefined;
}

function dataText(data: Bytes, variant: CommandVariant | undefined): string {
  if (variant === 'base64') return base64OfBytes(data);
  if (variant === 'hex') return hexDump(data);
  return variant === 'connect-string' ? clientConfigText(utf8OfBytes(data)) : utf8OfBytes(data);
}

const HEX_RULE = `+${'-'.repeat(8)}+${'-'.repeat(49)}+${'-'.repeat(16)}+`;
const HEX_HEAD = [
  `         +${'-'.repeat(49)}+`,
  '         |  0  1  2  3  4  5  6  7  8  9  a  b  c  d  e  f |',
  HEX_RULE,
];

/** Netty's ByteBufUtil.prettyHexDump. */
function hexDump(data: Bytes): string {
  const rows = (data.match(/[^]{1,16}/g) ?? []).map((row, i) => {
    const offset = (16 * i).toString(16).padStart(8, '0');
    const digits = row.replace(/[^]/g, (byte) => ` ${byte.charCodeAt(0).toString(16).padStart(2, '0')}`);
    return `|${offset}|${digits.padEnd(49)}|${row.replace(/[^ -~]/g, '.').padEnd(16)}|`;
  });
  return rows.length === 0 ? '' : [...HEX_HEAD, ...rows, HEX_RULE].join('\n');
}

/** ConfigUtils.getClientConfigStr: the version, and each server's client address. */
function clientConfigText(config: string): string {
  const lines = config.split('\n');
  const version = lines.find((line) => line.startsWith('version='))?.slice('version='.length) ?? '';
  const addresses = lines.filter((line) => line.startsWith('server.')).map((line) => line.split(';')[1] ?? '');
  return `${version} ${addresses.join()}`;
}

/** `failedPath` is that of the command's last request. */
export function sequenceLines({ command, error, output }: SequenceReply, failedPath: string): readonly string[] {
  const heading = command.op === 'listquota' ? [`absolute path is ${limitsPath(command.path)}`] : [];
  const lines = [...heading, ...output.flatMap((line) => outputLines(line, command.path, error === 'OK'))];
  if (error === 'OK' || output.some(({ key }) => EXPLANATIONS.includes(key))) return lines;

  const lacksZnode = command.op === 'setquota' && error === 'NONODE' && failedPath === command.path;
  return [...lines, lacksZnode ? `${command.path} does not exist.` : zkCliErrorText(error, failedPath)];
}

function outputLines(line: OutputLine, path: string, isOk: boolean): readonly string[] {
  switch (line.key) {
    case 'quota':
      return [`Output quota for ${path} ${line.limits}`, `Output stat for ${path} ${line.usage}`];
    case 'no-quota':
      return [isOk ? `Quota does not exist for ${path}` : `quota for ${path} does not exist.`];
    case 'beyond-quota':
      return [`[Warning]: the ${line.limit} quota you create is less than the existing ${line.limit}:${line.usage}`];
    case 'other-quota':
      return [`${path} has a ${line.where} ${line.path} which has a quota`];
    case 'not-all-deleted':
      return ['Failed to delete some node(s) in the subtree!'];
    case 'acl-not-set':
      return [keeperErrorText(line.error, line.path)];
    case 'path':
    case 'written':
      return [outputText(line)];
    default:
      return unreachable(line);
  }
}

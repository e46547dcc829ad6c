/** Output of zkCli, with the wording of CliWrapperException, KeeperException, StatPrinter and WatchedEvent. */

import type { ResultView, StatRows } from '../zookeeper/client/zkcli-result.ts';
import type { ErrorCode } from '../zookeeper/server/protocol.ts';

/** Texts of CliWrapperException.getMessage, which precede the path. */
const CLI_ERROR_MESSAGES: Readonly<Partial<Record<ErrorCode, string>>> = {
  NONODE: 'Node does not exist: ',
  NOCHILDRENFOREPHEMERALS: 'Ephemerals cannot have children: ',
  NODEEXISTS: 'Node already exists: ',
  NOTEMPTY: 'Node not empty: ',
  NOTREADONLY: 'Not a read-only call: ',
  INVALIDACL: 'Acl is not valid : ',
  NOAUTH: 'Insufficient permission : ',
  BADARGUMENTS: 'Arguments are not valid : ',
  BADVERSION: 'version No is not valid : ',
  QUOTAEXCEEDED: 'Quota has exceeded : ',
};

/** Those of its texts that have no path. */
const RECONFIG_ERROR_MESSAGES: Readonly<Partial<Record<ErrorCode, string>>> = {
  RECONFIGINPROGRESS: 'Another reconfiguration is in progress -- concurrent reconfigs not supported (yet)',
  NEWCONFIGNOQUORUM:
    'No quorum of new config is connected and up-to-date with the leader of last committed config - try invoking reconfiguration after new servers are connected and synced',
};

/** Texts of KeeperException.getCodeMessage, which zkCli prints unless CliWrapperException rewords them. */
const KEEPER_ERROR_MESSAGES: Readonly<Partial<Record<ErrorCode, string>>> = {
  NONODE: 'NoNode',
  NOAUTH: 'NoAuth',
  BADVERSION: 'BadVersion',
  INVALIDACL: 'InvalidACL',
  CONNECTIONLOSS: 'ConnectionLoss',
  SESSIONEXPIRED: 'Session expired',
  SESSIONMOVED: 'Session moved',
  AUTHFAILED: 'AuthFailed',
  UNIMPLEMENTED: 'Unimplemented',
  SYSTEMERROR: 'SystemError',
  RUNTIMEINCONSISTENCY: 'RuntimeInconsistency',
  DATAINCONSISTENCY: 'DataInconsistency',
  MARSHALLINGERROR: 'MarshallingError',
  OPERATIONTIMEOUT: 'OperationTimeout',
  NOWATCHER: 'No such watcher',
  RECONFIGDISABLED: 'Reconfig is disabled',
};

export function zkCliErrorText(error: ErrorCode, path: string | null): string {
  const explained = CLI_ERROR_MESSAGES[error];
  if (explained !== undefined) return `${explained}${path}`;
  return RECONFIG_ERROR_MESSAGES[error] ?? keeperErrorText(error, path);
}

export function keeperErrorText(error: ErrorCode, path: string | null): string {
  return `KeeperErrorCode = ${KEEPER_ERROR_MESSAGES[error] ?? error}${path === null || path === '' ? '' : ` for ${path}`}`;
}

/** Returns the lines that zkCli prints for a result; empty if it prints nothing. */
export function zkCliOutputLines(view: ResultView): readonly string[] {
  switch (view.key) {
    case 'created':
      return [`Created ${view.path}`];
    case 'data':
      return [...(view.text ?? 'null').split('\n'), ...statLines(view.stat)];
    case 'children':
      return [`[${view.names.join(', ')}]`, ...statLines(view.stat)];
    case 'stat':
      return statLines(view.stat);
    case 'acl':
      return [...view.entries.flatMap(([id, permissions]) => [id, `: ${permissions}`]), ...statLines(view.stat)];
    case 'number':
      return [String(view.value)];
    case 'paths':
      return [`[${view.paths.join(', ')}]`];
    case 'users':
      return ['Auth scheme: User', ...view.users.map(([scheme, user]) => `${scheme}: ${user}`)];
    case 'config':
      return [...view.text.split('\n'), ...statLines(view.stat)];
    case 'done':
      return view.operation === 'sync' ? ['Sync is OK'] : [];
    case 'failed':
      return [zkCliErrorText(view.error, view.path)];
    default:
      return view.results.flatMap((each, i) => zkCliOutputLines(each).map((line) => `${i + 1}: ${line}`));
  }
}

function statLines(stat: StatRows | null): readonly string[] {
  return (stat ?? []).map(([name, value]) => `${name} = ${value}`);
}

/** Returns what zkCli's watcher prints. An event about the connection has the type None, and neither a path nor a zxid. */
export function watchedEventLines(
  state: string,
  type = 'None',
  path: string | null = null,
  zxid = -1,
): readonly string[] {
  return ['WATCHER::', `WatchedEvent state:${state} type:${type} path:${path} zxid: ${zxid}`];
}

/** Returns the prompt of zkCli, such as `[zk: s2(CONNECTED) 3]`. */
export function zkCliPrompt(server: string, state: string, commands: number): string {
  return `[zk: ${server}(${state}) ${commands}]`;
}

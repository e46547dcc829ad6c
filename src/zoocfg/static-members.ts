/** Checks the `server.N` lines as QuorumPeerConfig.parseProperties does in 3.4, whose members can't change. */

import {
  ConfigError,
  illegalArgument,
  parseInt32,
  parseInt64,
  readLine,
  splitParts,
} from '../zookeeper/server/config/config-error.ts';

interface StaticMember {
  readonly sid: number;
  readonly isVoter: boolean;
  readonly hasElectionPort: boolean;
}

/** Returns the number of voters. Throws a ConfigError for invalid members. */
export function countStaticVoters(values: ReadonlyMap<string, string>): number {
  const members = [...values]
    .filter(([key]) => key.startsWith('server.'))
    .map(([key, value]) => readLine(key, value, () => parseMember(key, value)));
  const voters = members.filter(({ isVoter }) => isVoter);

  if (voters.length < 2 && members.length > voters.length) {
    throw illegalArgument(
      `Observers w/o ${voters.length === 0 ? 'participants' : 'quorum'} is an invalid configuration`,
    );
  }
  if (voters.length < 2) return voters.length;

  const portless = voters.find(({ hasElectionPort }) => !hasElectionPort);
  if (portless !== undefined && Number(values.get('electionAlg') ?? 3) !== 0) {
    throw illegalArgument(`Missing election port for server: ${portless.sid}`);
  }

  checkGroups(values, voters.length);
  return voters.length;
}

function parseMember(key: string, value: string): StaticMember {
  const sid = parseInt64(key.slice('server.'.length));
  if (value.startsWith('[') && !value.includes(']:')) {
    throw new ConfigError(`${value} starts with '[' but has no matching ']:'`);
  }

  const [, quorumPort, electionPort, type = 'participant'] = splitParts(value.replace(/^\[.*?\]:/, 'host:'), ':');
  if (quorumPort === undefined) {
    throw new ConfigError(`${value} does not have the form host:port or host:port:port or host:port:port:type`);
  }

  const ports = [quorumPort, electionPort ?? []].flat().map(parseInt32);
  if (!/^(?:observer|participant)$/i.test(type)) throw new ConfigError(`Unrecognised peertype: ${value}`);

  const impossible = ports.find((port) => port < 0 || port > 65_535);
  if (impossible !== undefined) throw illegalArgument(`port out of range:${impossible}`);

  return { sid, isVoter: type.toLowerCase() === 'participant', hasElectionPort: electionPort !== undefined };
}

function checkGroups(values: ReadonlyMap<string, string>, voterCount: number): void {
  const grouped = new Set<number>();
  for (const [key, value] of values) {
    if (key.startsWith('weight')) readLine(key, value, () => parseInt64(value));
    if (!key.startsWith('group')) continue;

    for (const sid of readLine(key, value, () => splitParts(value, ':').map(parseInt64))) {
      if (grouped.has(sid)) throw new ConfigError(`Server ${sid}is in multiple groups`);
      grouped.add(sid);
    }
  }

  if (grouped.size > 0 && grouped.size !== voterCount) {
    throw new ConfigError('Every server must be in exactly one group');
  }
}

/** Finds errors in a zoo.cfg that a real server accepts, but that keep it from working. */

import { isInReleases } from '../mutations/releases.ts';
import { isTrue, METRICS_PORT, PROMETHEUS_PROVIDER } from '../scenario/settings/setting-handlers.ts';
import { parsePurgeIntervalMs } from '../scenario/settings/setting-table.ts';
import { parseProperties } from '../zookeeper/server/config/java-properties.ts';
import {
  hasAdminServerOff,
  hasPurgeIntervalInMs,
  hasReconfig,
  ignoresKey,
  needsMetricsPort,
} from './judged-release.ts';

interface Member {
  readonly key: string;
  readonly host: string;
  readonly quorum: string;
  readonly election: string;
  readonly client: string | undefined;
  readonly secure: string | undefined;
}

type Values = ReadonlyMap<string, string>;

export interface ZooCfgTarget {
  /** The release that will read the file. */
  readonly release: string;
  /** The ID of the server that will read it; null for any. */
  readonly sid: string | null;
  /** Set for a container with a network of its own, whose client port can't clash with another server's. */
  readonly hasOwnNetwork?: boolean;
}

export const NO_CLIENT_PORT_WARNING = "clientPort isn't set, so a real server opens no port for clients";

/** Returns warnings about a zoo.cfg. `text` must be a file that a real server would start with. */
export function findZooCfgWarnings(
  text: string,
  readFile: (name: string) => string | null,
  { release, sid, hasOwnNetwork = false }: ZooCfgTarget,
): string[] {
  const read = (properties: string): [string, string][] =>
    parseProperties(properties).map(({ key, value }) => [key.trim(), value.trim()]);
  const ignored = read(text).flatMap(([key]) => (ignoresKey(release, key) ? key : []));
  const own = new Map(read(text).filter(([key]) => !ignored.includes(key)));
  const dynamic = own.get('dynamicConfigFile');
  const values = new Map([
    ...own,
    ...read(dynamic === undefined ? '' : (readFile(dynamic) ?? readFile(dynamic.replace(/^.*[\\/]/, '')) ?? '')),
  ]);

  const members = [...values].flatMap(([key, value]): Member[] => {
    const [, host, quorum = '', election = '', client, secure] =
      /^(\[[^\]]*\]|[^:]+):(\d+):(\d+)[^;]*(?:;(?:[^;]*:)?(\d+)?)?(?:;(?:[^;]*:)?(\d+))?/.exec(value) ?? [];
    return key.startsWith('server.') && host !== undefined
      ? [{ key, host: host.toLowerCase(), quorum, election, client, secure }]
      : [];
  });

  const mine = members.filter(({ key }) => sid === null || key === `server.${sid}`);
  const hasClientPort =
    values.has('clientPort') ||
    values.has('secureClientPort') ||
    [...values].some(
      ([key, value]) => key.startsWith('server.') && value.includes(';') && (sid === null || key === `server.${sid}`),
    );

  return [
    ...ignored.map((key) => `${key} has no effect in ${release}.`),
    ...(hasClientPort
      ? []
      : [`${NO_CLIENT_PORT_WARNING}. Add clientPort=2181, or end each server.N line with ";2181".`]),
    ...findPortClashes(values, mine, release, members.length > 1),
    ...sharedAddresses(
      hasOwnNetwork ? members.map((member) => ({ ...member, client: undefined, secure: undefined })) : members,
    ),
    ...unreachableHosts(members, release, sid),
    ...findWeightsWithoutServer(values),
    ...findPurgeOverflow(values, release),
  ];
}

const HOUR_MS = 3_600_000;

/** QuorumPeerConfig: an interval of 597 hours or more wraps around, and a negative one turns purging off. */
export function findPurgeOverflow(values: Values, release: string): string[] {
  const value = values.get('autopurge.purgeInterval') ?? '0';
  const wantedMs = parsePurgeIntervalMs(value) ?? 0;
  const keptMs = wantedMs | 0;
  if (!hasPurgeIntervalInMs(release) || wantedMs <= 0 || keptMs === wantedMs) return [];

  const effect = keptMs <= 0 ? 'will never purge' : `will purge every ${(keptMs / HOUR_MS).toFixed(1)} hours`;
  return [
    `autopurge.purgeInterval=${value} overflows in ${release}, so a real server ${effect}. Use 596 hours or less.`,
  ];
}

/**
 * QuorumHierarchical adds up a group's weights whether or not its IDs have servers. Zablab counts only those
 * that do.
 */
export function findWeightsWithoutServer(values: Values): string[] {
  return [...values].flatMap(([key, value]) =>
    (/^group\.\d+$/.test(key) ? value.split(':') : [])
      .filter((sid) => !values.has(`server.${sid}`) && Number(values.get(`weight.${sid}`) ?? 0) > 0)
      .map(
        (sid) =>
          `${key} lists ${sid}, but there's no server.${sid}. Real servers still count weight.${sid}, so they need a larger quorum than Zablab's do. Remove ${sid} from the group.`,
      ),
  );
}

const ADMIN_PORT = "the AdminServer's port";

/**
 * Finds ports that one process would open twice. If the server's ID is unknown, a clash counts only if it's within one
 * `server.N` line or affects every server.
 */
function findPortClashes(values: Values, members: readonly Member[], release: string, isEnsemble: boolean): string[] {
  const enabled = values.get('admin.enableServer');
  const hasAdmin = hasAdminServerOff(release) ? isTrue(enabled ?? '') : enabled !== 'false' && hasReconfig(release);
  const hasDefaultMetricsPort =
    values.get('metricsProvider.className') === PROMETHEUS_PROVIDER && !needsMetricsPort(release);
  const metricsPort =
    values.get('metricsProvider.httpPort') ?? (hasDefaultMetricsPort ? String(METRICS_PORT) : undefined);
  const clashesOf = (member?: Member): string[] => {
    const ports = [
      ['the client port', member?.client ?? values.get('clientPort')],
      ['the secure client port', member?.secure ?? values.get('secureClientPort')],
      ['the quorum port', member?.quorum],
      ['the election port', member?.election],
      [ADMIN_PORT, hasAdmin ? (values.get('admin.serverPort') ?? '8080') : undefined],
      ['the metrics port', metricsPort],
    ].filter(([, port]) => port !== undefined && port !== '0');
    return ports.flatMap(([name, port], i) => {
      const first = ports.slice(0, i).find(([, other]) => other === port);
      if (first === undefined) return [];

      // QuorumPeer.start opens the client ports first, and only logs the AdminServer's failure.
      const losesAdmin = isEnsemble && name === ADMIN_PORT && first[0]?.endsWith('client port') === true;
      const effect = losesAdmin ? 'runs without its AdminServer' : "can't open one of them";
      return [`port ${port} is both ${first[0]} and ${name}, so the server ${effect}. Give each its own port.`];
    });
  };

  const all = members.length < 2 ? [clashesOf(members[0])] : members.map(clashesOf);
  const isCertain = (clash: string, i: number): boolean =>
    members[i]?.client !== undefined || all.every((each) => each.includes(clash));
  return [...new Set(all.flatMap((clashes, i) => clashes.filter((clash) => isCertain(clash, i))))];
}

function sharedAddresses(members: readonly Member[]): string[] {
  const hostOf = ({ host }: Member): string => (host === 'localhost' ? '127.0.0.1' : host);
  const portsOf = ({ quorum, election, client, secure }: Member) => [quorum, election, client, secure];
  return members.flatMap((one, i) => {
    const portOf = (other: Member): string | undefined =>
      portsOf(one).find((port) => port !== undefined && port !== '0' && portsOf(other).includes(port));
    const other = members.slice(0, i).find((each) => hostOf(each) === hostOf(one) && portOf(each) !== undefined);
    return other === undefined
      ? []
      : [
          `${other.key} and ${one.key} both use ${one.host}:${portOf(other)}. Servers on one host need different ports.`,
        ];
  });
}

const WILDCARD_BUG_RELEASES = '3.5.0-3.5.7, 3.6.0';

function unreachableHosts(members: readonly Member[], release: string, sid: string | null): string[] {
  const isLoopback = ({ host }: Member): boolean => /^(?:localhost|127\.[\d.]+|\[::1\])$/.test(host);
  const wildcards = members.filter(({ host }) => host === '0.0.0.0');
  const loopback = members.find(isLoopback);
  const isSpread = members.some((member) => !isLoopback(member) && !wildcards.includes(member));
  const hasBug = isInReleases(WILDCARD_BUG_RELEASES, release);
  const foreign = wildcards.find(({ key }) => sid !== null && key !== `server.${sid}`);
  return [
    ...(loopback !== undefined && isSpread
      ? [`${loopback.key} has the loopback address ${loopback.host}, which servers on other hosts can't reach.`]
      : []),
    ...(foreign !== undefined && isSpread
      ? [`${foreign.key} is 0.0.0.0, so this server (ID ${sid}) can't reach that one.`]
      : []),
    ...wildcards
      .slice(0, hasBug ? 1 : 0)
      .map(
        ({ key }) =>
          `${key} is 0.0.0.0, so in ${release} a restarted server may never rejoin (ZOOKEEPER-2164). Use the real host name with quorumListenOnAllIPs=true, or upgrade.`,
      ),
  ];
}

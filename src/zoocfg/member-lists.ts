/** Compares several configuration files: the servers that they list, and what servers on one machine can't share. */

import { ConfigError } from '../zookeeper/server/config/config-error.ts';
import { isVoter } from '../zookeeper/server/config/config-text.ts';
import { loadProperties } from '../zookeeper/server/config/java-properties.ts';
import { readMembers, type MembersText } from '../zookeeper/server/config/members-text.ts';
import type { ServerLine } from '../zookeeper/server/config/server-line.ts';
import type { ConfigCheck, ConfigFile } from './check.ts';
import { dynamicProperties } from './zoo-cfg-errors.ts';

/** A server may list itself under this address. */
const ANY_HOST = '0.0.0.0';
/** Such as zoo.cfg.dynamic.100000000. The file that an operator wrote first has no version. */
const VERSIONED_FILE = /^(.*\.dynamic)(?:\.([\da-f]+))?$/;

const LOCAL_HOST = /^(?:localhost|0\.0\.0\.0|127\.[\d.]+|\[0:0:0:0:0:0:0:1\])$/i;

interface MemberFile extends MembersText {
  readonly name: string;
  readonly text: string;
}

/** A port or directory that only one server on a machine can use. */
interface Resource {
  readonly key: string;
  readonly value: string;
  /** Null for a directory, and for a port that's open on all addresses. */
  readonly address: string | null;
}

/** Adds warnings to each accepted file that conflicts with an earlier one of the same ensemble. */
export function withMemberWarnings(checks: readonly ConfigCheck[], files: readonly ConfigFile[]): ConfigCheck[] {
  const accepted = checks
    .filter(({ outcome }) => outcome === 'starts' || outcome === 'partial')
    .map(({ name }) => name);
  const current = files.filter(
    ({ name }) => accepted.includes(name) && !files.some((other) => supersedes(other.name, name)),
  );
  const lists = current.map((file) => ({ name: file.name, text: file.text, ...readMembersOfFile(file) }));

  return checks.map((check) => {
    const own = lists.find(({ name }) => name === check.name);
    if (own === undefined) return check;

    const peers = lists.slice(0, lists.indexOf(own)).filter((other) => shareServer(own, other));
    const problems = [...findListConflict(own, peers), ...findClashes(own, peers)];
    return { ...check, warnings: [...check.warnings, ...problems.map((each) => `${own.name}: warning: ${each}`)] };
  });
}

function findListConflict(own: MemberFile, peers: readonly MemberFile[]): string[] {
  const rivals = peers.filter((other) => !areSame(own, other));
  const unsafe = rivals.find((other) => haveDisjointQuorums(own, other));
  const rival = unsafe ?? rivals[0];
  if (rival === undefined) return [];

  const advice =
    unsafe === undefined
      ? 'All servers need the same one once a change is complete.'
      : "Their quorums needn't overlap, so running both can elect two leaders and lose writes. Add or remove one voter at a time.";
  return [`${rival.name} has a different list of servers. ${advice}`];
}

/** A file doesn't say which server it's for, so a clash is only certain if all servers are on one machine. */
function findClashes(own: MemberFile, peers: readonly MemberFile[]): string[] {
  const machines = new Set(own.servers.map(({ host }) => (LOCAL_HOST.test(host) ? 'localhost' : host.toLowerCase())));
  if (own.servers.length < 2 || machines.size > 1) return [];

  const neighbors = peers.filter((other) => areSame(own, other));
  return listResources(own).flatMap((resource) => {
    const rival = neighbors.find((other) => listResources(other).some((each) => overlap(resource, each)));
    if (rival === undefined) return [];

    const { key, value } = resource;
    const harm = key.endsWith('Port') ? 'only one of them can listen there' : "they'd share myid or their logs";
    return `${rival.name} also uses ${value}, and all servers are on one machine, so ${harm}. Give each server its own ${key}.`;
  });
}

function listResources({ text }: MemberFile): Resource[] {
  const values = new Map(loadProperties(text).map(({ key, value }) => [key, value.trim()]));
  return ['clientPort', 'secureClientPort', 'dataDir', 'dataLogDir'].flatMap((key) => {
    const value = values.get(key)?.replace(/[\\/]+$/, '') ?? '';
    const address = values.get(`${key}Address`) ?? ANY_HOST;

    // A relative path depends on where the server is started.
    const isExclusive = key.endsWith('Port') ? Number(value) > 0 : /^(?:[a-z]:)?[\\/]/i.test(value);
    return isExclusive ? { key, value, address: address === ANY_HOST ? null : address } : [];
  });
}

function overlap(a: Resource, b: Resource): boolean {
  return a.value === b.value && (a.address === null || b.address === null || a.address === b.address);
}

/**
 * Each `reconfig` leaves the earlier file behind in its directory, and a server uses only the one with the highest
 * version.
 */
function supersedes(name: string, other: string): boolean {
  const [, stem, version = '0'] = VERSIONED_FILE.exec(name) ?? [];
  const [, otherStem, otherVersion = '0'] = VERSIONED_FILE.exec(other) ?? [];
  return stem !== undefined && stem === otherStem && BigInt(`0x${version}`) > BigInt(`0x${otherVersion}`);
}

/** Empty for a standalone server, and if the dynamic file isn't here. */
function readMembersOfFile({ text, readFile }: ConfigFile): MembersText {
  try {
    const properties = loadProperties(text);
    const dynamic = properties.findLast(({ key }) => key === 'dynamicConfigFile')?.value.trim();
    const listed = dynamic === undefined ? properties : dynamicProperties(dynamic, readFile);

    // Only 3.4 accepts a blank at the end of a line.
    const lines = listed.map(({ key, value }) => ({ key, value: value.trim() }));
    return readMembers(lines, { standaloneEnabled: false, mayHaveOthers: true, mayHaveSecurePort: true });
  } catch (error) {
    if (error instanceof ConfigError) return { servers: [], groups: [] };
    throw error;
  }
}

function shareServer(a: MembersText, b: MembersText): boolean {
  const named = a.servers.filter(({ host }) => host !== ANY_HOST);
  return named.some(({ host, quorumPort }) =>
    b.servers.some((other) => other.host === host && other.quorumPort === quorumPort),
  );
}

function areSame(a: MembersText, b: MembersText): boolean {
  const isListed = (line: ServerLine): boolean => b.servers.some((other) => isSameMember(line, other));
  return a.servers.length === b.servers.length && a.servers.every(isListed) && a.groups.join() === b.groups.join();
}

function isSameMember(a: ServerLine, b: ServerLine): boolean {
  const isSameAddress = a.host === b.host && a.quorumPort === b.quorumPort && a.electionPort === b.electionPort;
  return (
    a.sid === b.sid && a.learnerType === b.learnerType && (isSameAddress || a.host === ANY_HOST || b.host === ANY_HOST)
  );
}

/** Whether each list has a majority that shares no voter with one of the other's. Weighted groups aren't judged. */
function haveDisjointQuorums(a: MembersText, b: MembersText): boolean {
  if (a.groups.length + b.groups.length > 0) return false;

  const [ours, theirs] = [a.servers.filter(isVoter), b.servers.filter(isVoter)];
  const shared = ours.filter(({ sid }) => theirs.some((other) => other.sid === sid)).length;
  const sharedNeeded = (voters: number): number => Math.max(0, Math.floor(voters / 2) + 1 - (voters - shared));
  return sharedNeeded(ours.length) + sharedNeeded(theirs.length) <= shared;
}

/** Compares the servers that several configuration files list. */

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

/** Adds a warning to each accepted file that shares a server with an earlier one, but has another list. */
export function withMemberWarnings(checks: readonly ConfigCheck[], files: readonly ConfigFile[]): ConfigCheck[] {
  const accepted = checks
    .filter(({ outcome }) => outcome === 'starts' || outcome === 'partial')
    .map(({ name }) => name);
  const current = files.filter(
    ({ name }) => accepted.includes(name) && !files.some((other) => supersedes(other.name, name)),
  );
  const lists = current.map((file) => ({ name: file.name, ...readMembersOfFile(file) }));

  return checks.map((check) => {
    const own = lists.find(({ name }) => name === check.name);
    if (own === undefined) return check;

    const rivals = lists
      .slice(0, lists.indexOf(own))
      .filter((other) => shareServer(own, other) && !areSame(own, other));
    const unsafe = rivals.find((other) => haveDisjointQuorums(own, other));
    const rival = unsafe ?? rivals[0];
    if (rival === undefined) return check;

    const advice =
      unsafe === undefined
        ? 'All servers need the same one once a change is complete.'
        : "Their quorums needn't overlap, so running both can elect two leaders and lose writes. Add or remove one voter at a time.";

    return {
      ...check,
      warnings: [...check.warnings, `${own.name}: warning: ${rival.name} has a different list of servers. ${advice}`],
    };
  });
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
    return readMembers(listed, { standaloneEnabled: false, mayHaveOthers: true });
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

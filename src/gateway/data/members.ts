/**
 * Membership changes that outlive the process. As in ZooKeeper, a reconfiguration is kept in each server's
 * zoo.cfg.dynamic. What an operator would have done by hand is kept in servers.json: adding a server, removing one, or
 * editing the members in its zoo.cfg.
 */

import * as z from 'zod/mini';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { addServer, serverProgramOf, type KnownMembers } from '../../ensemble/server-program.ts';
import { SID_MAX } from '../../ensemble/spec.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { removeMachine } from '../../kernel/node.ts';
import { replaceProgram } from '../../kernel/world.ts';
import { readConfigText } from '../../zookeeper/server/config/config-text.ts';
import { dataDirectoryError } from './errors.ts';

export const SERVERS_FILE = 'servers.json';

const savedServer = z.object({
  name: z.string().check(z.regex(/^[A-Za-z][\w-]*$/)),
  sid: z.int().check(z.minimum(0), z.maximum(SID_MAX)),
  added: z.boolean(),
  removed: z.boolean(),
  /** The `server.N=` lines of its zoo.cfg, if they aren't the ensemble's original ones. */
  members: z.nullable(z.string()),
  /** The client port that it was given at startup. */
  port: z.int(),
});
const serversFile = z.object({ formatVersion: z.literal(1), servers: z.array(savedServer) });

export type SavedServer = z.infer<typeof savedServer>;

export function parseServersFile(text: string, path: string): SavedServer[] {
  try {
    return serversFile.parse(JSON.parse(text)).servers;
  } catch {
    throw dataDirectoryError(
      `${path} isn't a server list written by this version of Zablab. Restore it, or move it out of the directory.`,
    );
  }
}

export function formatServersFile(servers: readonly SavedServer[]): string {
  return `${JSON.stringify({ formatVersion: 1, servers }, null, 2)}\n`;
}

/**
 * Describes the servers as they are now. `original` is the membership that the ensemble's own servers were configured
 * with.
 */
export function describeServers(
  ensemble: Ensemble,
  original: KnownMembers | undefined,
  ports: readonly number[],
): SavedServer[] {
  const { world, spec } = ensemble;
  return ensemble.servers.map(({ name, sid, node }, i) => {
    const handle = nodeOf(world, node);
    const known = serverProgramOf(handle)?.known;
    return {
      name,
      sid,
      added: i >= spec.servers.length,
      removed: peek(world.parts, handle.part).gone,
      members: known === undefined || known === original || known.lines === '' ? null : known.lines,
      port: ports[i] ?? 0,
    };
  });
}

/** Applies the saved changes to an ensemble that hasn't started yet. */
export function restoreServers(
  ensemble: Ensemble,
  saved: readonly SavedServer[],
  withNewPorts: (config: string) => string,
): void {
  const { world } = ensemble;
  const fsyncTimes = world.nodes[0]?.fsyncTimes ?? [0];
  const nodes = saved.map(({ name, sid, added, removed }) => {
    const node = added
      ? addServer(world, { name, sid, learnerType: 'PARTICIPANT', fsyncTimes })
      : nodeNamed(ensemble, name);
    if (node === null) {
      throw dataDirectoryError(
        `${name} was added earlier with ID ${sid}, but this ensemble already uses that name or ID.`,
      );
    }
    if (removed) removeMachine(world, node);
    return node;
  });
  for (const [i, { members }] of saved.entries()) {
    const node = nodes[i];
    if (members === null || node === undefined) continue;

    const { servers, lines } = readConfigText(withNewPorts(members));
    const placed = servers.map((server) => ({
      ...server,
      node: world.nodes.findLastIndex(({ id }) => id === server.sid),
    }));

    const edited = serverProgramOf(nodeOf(world, node))?.edited({ known: { servers: placed, lines } });
    if (edited !== undefined && edited !== null) replaceProgram(world, node, edited);
  }
}

function nodeNamed({ servers }: Ensemble, name: string): number | null {
  return servers.find((server) => server.name === name)?.node ?? null;
}

/**
 * Returns a function that updates the client ports in a saved configuration, because this start may use other ports
 * than the last one. A port that a reconfiguration chose stays as it is.
 */
export function makePortUpdater(
  saved: readonly SavedServer[],
  portOf: (name: string) => number | undefined,
): (config: string) => string {
  return (config) =>
    config.replace(/^(server\.(\d+)=[^;\n]*;(?:.*:)?)(\d+)$/gm, (line, start: string, sid: string, port: string) => {
      const server = saved.findLast((each) => each.sid === Number(sid) && each.port === Number(port));
      const now = server === undefined ? undefined : portOf(server.name);
      return now === undefined ? line : `${start}${now}`;
    });
}

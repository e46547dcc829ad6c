/** Restarts a server on the same disk with an edited zoo.cfg: a different release, membership, role, or settings. */

import type { ActionResult } from '../base/action-result.ts';
import { peek } from '../base/parts.ts';
import { nodeOf } from '../kernel/node-index.ts';
import { boot, isUp, kill, wipe } from '../kernel/node.ts';
import { replaceProgram, type World } from '../kernel/world.ts';
import { serverLines } from '../zookeeper/server/config/config-text.ts';
import { formatServerLine } from '../zookeeper/server/config/server-line.ts';
import type { ServerSpec } from '../zookeeper/zab/context.ts';
import { isConfigFile } from '../zookeeper/zab/quorum-config.ts';
import { serverProgramOf, type KnownMembers } from './server-program.ts';
import type { ServerSettings } from './server-settings.ts';

export interface ConfigEdit {
  readonly preset?: string | undefined;
  /** Nodes for the new `server.N=` lines; null keeps the current lines. */
  readonly members: { readonly voters: readonly number[]; readonly observers: readonly number[] } | null;
  readonly settings: ServerSettings;
}

/**
 * Kills the process and starts it with the edited configuration. Its files stay. A server that is not running is
 * started.
 */
export function restartServer(world: World, index: number, edit: ConfigEdit): ActionResult {
  const result = stopAndEdit(world, index, edit);
  return result === 'done' ? boot(world, index) : result;
}

/** Kills the process, and leaves the edited configuration for its next start. */
export function stopAndEdit(world: World, index: number, { preset, members, settings }: ConfigEdit): ActionResult {
  const node = nodeOf(world, index);
  const known = members === null ? undefined : buildMembers(world, members);
  const edited = serverProgramOf(node)?.edited({ preset, known, settings }) ?? null;
  if (edited === null) return 'no-release';
  if (peek(world.parts, node.part).gone) return 'gone';

  kill(world, index);
  // Deletes the dynamic configuration file, which would override the new lines of zoo.cfg (ID-27).
  if (members !== null) wipe(world, index, (file) => !isConfigFile(file));
  replaceProgram(world, index, edited);
  return 'done';
}

/** Restarts the server with another release. Does nothing if it already runs that release. */
export function upgradeServer(world: World, index: number, preset: string): ActionResult {
  const program = serverProgramOf(nodeOf(world, index));
  if (program?.preset === preset && isUp(world, index)) return 'already';
  return restartServer(world, index, { preset, members: null, settings: {} });
}

/** Builds the new `server.N=` lines. Addresses and ports are taken from the current lines of all servers. */
function buildMembers(world: World, { voters, observers }: NonNullable<ConfigEdit['members']>): KnownMembers {
  const programs = world.nodes.map(serverProgramOf).filter((program) => program !== null);
  const lines = programs.flatMap(({ known }) => serverLines(known.lines));
  const listed = [...voters, ...observers].flatMap((node) => {
    const server = serverProgramOf(nodeOf(world, node))?.server;
    if (server === undefined) return [];

    const { sid, name } = server;
    const learnerType: ServerSpec['learnerType'] = voters.includes(node) ? 'PARTICIPANT' : 'OBSERVER';
    const line = lines.find((each) => each.sid === sid) ?? {
      host: name,
      quorumPort: 2888,
      electionPort: 3888,
      client: null,
    };

    return [{ spec: { sid, learnerType, node }, text: formatServerLine({ ...line, sid, learnerType }) }];
  });

  listed.sort((a, b) => a.spec.sid - b.spec.sid);
  return {
    servers: listed.map(({ spec }) => spec),
    lines: lines.length === 0 ? '' : listed.map(({ text }) => text).join('\n'),
  };
}

/**
 * Reads a zoo.cfg as a description of a whole ensemble, not only of the server whose `myid` is next to it. The hosts in
 * it do not exist here, so each server gets a local port.
 */

import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { SID_MAX } from '../ensemble/spec.ts';
import { InputError, type SourceLocation } from '../scenario/input-error.ts';
import { parseQuorumGroups } from '../scenario/settings/quorum-groups.ts';
import type { RawSetting } from '../scenario/settings/setting-handlers.ts';
import { decodeLeniently } from '../scenario/share/decode-text.ts';
import { chooseRelease } from '../zoocfg/judged-release.ts';
import { findStartupError, formatStartupError, type StartupError } from '../zoocfg/zoo-cfg-errors.ts';
import { parseSettings, readSettings, type ResolvedSettings } from '../zoocfg/zoo-cfg-settings.ts';
import { findPurgeOverflow, findWeightsWithoutServer, NO_CLIENT_PORT_WARNING } from '../zoocfg/zoo-cfg-warnings.ts';
import { inTextOrder } from '../zookeeper/server/config/config-text.ts';
import { hostText } from '../zookeeper/server/config/server-line.ts';
import { withoutPasswords } from './secure/credentials.ts';

export interface ZooCfg extends ResolvedSettings {
  /** Scenario with these servers, as JSON, which is valid YAML. */
  readonly scenario: string;
  /** Client port of each server in the order of ids; 0 for any free one. */
  readonly ports: readonly number[];
  /** Says how `ports` differ from the file's. It applies only if the servers listen on them. */
  readonly portWarnings: readonly string[];
  /** Secure port in each server's line; null where it has none. */
  readonly securePorts: readonly (number | null)[];
  /** Whether the file names a plain client port. */
  readonly hasPlainPort: boolean;
  /** Ways in which a real server would treat this file differently, one line each. */
  readonly differences: readonly string[];
}

interface ServerLine {
  readonly sid: number;
  readonly isObserver: boolean;
  readonly clientPort: number | null;
  readonly securePort: number | null;
  /** The server as QuorumServer.toString formats it. */
  readonly text: string;
  readonly place: SourceLocation;
}

const DEFAULT_PORT = 2181;
/** Default tickTime of QuorumPeerConfig, in milliseconds. Ensembles without a zoo.cfg use 2000. */
const DEFAULT_TICK_MS = 3000;

/**
 * Reads the file. `text` has one character per byte, as in Java. `readFile` reads another file in the same way, or
 * returns null if it does not exist. `preset` is the release of the real server to compare with; null for any release.
 * Throws InputError if the file is invalid.
 */
export function readZooCfg(
  text: string,
  file: string,
  properties: readonly RawSetting[],
  readFile: (name: string) => string | null,
  preset: string | null = null,
): ZooCfg {
  const bytes = Buffer.from(text, 'latin1');
  const decoded = decodeLeniently(bytes);
  // Java would find no valid key in UTF-16, but Zablab accepts it, and lists that among the differences.
  const settings = parseSettings(getBOMEncoding(bytes)?.startsWith('utf-16') === true ? decoded : text, file);
  const dynamic = settings.find(({ key }) => key === 'dynamicConfigFile');
  const members = dynamic === undefined ? settings : dynamicMembers(dynamic, settings, readFile);
  const servers = parseServerLines(members);
  const groups = parseQuorumGroups(
    members,
    servers.flatMap(({ sid, isObserver }) => (isObserver ? [] : sid)),
  );

  const read = readSettings(
    [{ key: 'tickTime', value: String(DEFAULT_TICK_MS), place: { file, line: 0, column: 0 } }, ...settings],
    properties,
  );

  const clientPort = settings.find(({ key }) => key === 'clientPort');
  const port = clientPort === undefined ? null : parsePort(clientPort.value, clientPort.place);
  checkClientPortMatches(servers, clientPort ?? null);
  checkQuorum(servers, settings, read, file);
  checkIds(servers, read);
  const hasPlainPort = port !== null || servers.some((server) => server.clientPort !== null);
  const hasSecurePort =
    (read.secure.get('secureClientPort')?.value ?? '') !== '' || servers.some(({ securePort }) => securePort !== null);
  const ports = assignClientPorts(servers, port);

  const values = new Map([...settings, ...members].map(({ key, value }) => [key, value]));
  const oddities = [...findWeightsWithoutServer(values), ...findPurgeOverflow(values, chooseRelease(preset))];
  return {
    ...read,
    server: {
      quorumConfig: formatQuorumConfig(servers, groups),
      serverLines: linesOf(servers).join('\n'),
      initialConfig: withoutPasswords(decoded),
      ...read.server,
    },
    scenario: buildScenarioJson(file, servers),
    ports: ports.ports,
    securePorts: ports.ports.map((_, i) => servers[i]?.securePort ?? null),
    hasPlainPort,
    portWarnings: hasSecurePort && !hasPlainPort ? [] : ports.warnings,
    differences: [
      ...refusedText(findStartupError(text, readFile, preset), file),
      ...(hasPlainPort || hasSecurePort ? [] : [`${file}: ${NO_CLIENT_PORT_WARNING}`]),
      ...oddities.map((warning) => `${file}: ${warning}`),
    ],
  };
}

function refusedText(refusal: StartupError | null, file: string): string[] {
  return refusal === null ? [] : [`${file}: a real server refuses this file: ${formatStartupError(refusal)}`];
}

/**
 * QuorumPeerConfig.setupClientPort: clientPort must match the port in the server's own line. Here it must match that of
 * at least one server.
 */
function checkClientPortMatches(servers: readonly ServerLine[], clientPort: RawSetting | null): void {
  const ports = servers.map((server) => String(server.clientPort));
  if (clientPort === null || ports.length === 0 || ports.includes('null') || ports.includes(clientPort.value)) return;
  throw new InputError(
    clientPort.place,
    `clientPort=${clientPort.value} doesn't match the client ports in the server lines (${ports.join(', ')}). Use one of those, or remove it.`,
  );
}

/**
 * Reads the members from the dynamic configuration file. If its path does not exist, for example because it is a path
 * inside a container, a file of that name next to the zoo.cfg is used.
 */
function dynamicMembers(
  dynamic: RawSetting,
  settings: readonly RawSetting[],
  readFile: (name: string) => string | null,
): RawSetting[] {
  const own = settings.find(({ key }) => /^(server\.|group|weight)/.test(key));
  if (own !== undefined) {
    throw new InputError(
      own.place,
      `${own.key} can't be in zoo.cfg when dynamicConfigFile is set. Move it to that file.`,
    );
  }

  const text = readFile(dynamic.value) ?? readFile(dynamic.value.replace(/^.*[\\/]/, ''));
  if (text === null) throw new InputError(dynamic.place, `can't read the dynamicConfigFile ${dynamic.value}.`);

  const listed = parseSettings(text, dynamic.value);
  const strange = listed.find(({ key }) => !/^(server\.|group|weight)/.test(key) && key !== 'version');
  if (strange !== undefined) {
    throw new InputError(
      strange.place,
      `${strange.key} doesn't belong in a dynamic configuration. Move it to zoo.cfg.`,
    );
  }

  return listed;
}

function parseServerLines(settings: readonly RawSetting[]): ServerLine[] {
  const lines = settings.filter(({ key }) => key.startsWith('server.')).map(serverLine);
  return lines.sort((a, b) => a.sid - b.sid);
}

const SERVER_LINE_SYNTAX = 'host:port:port[:participant|observer][;[host:]clientPort]';

/** QuorumPeer.QuorumServer.initializeWithAddressString: parses a `server.N` line. */
function serverLine({ key, value, place }: RawSetting): ServerLine {
  const id = key.slice('server.'.length);
  const sid = /^\d{1,6}$/.test(id) ? Number(id) : Number.NaN;
  if (!(sid <= SID_MAX)) throw new InputError(place, `${key} must end in a server ID from 0 to ${SID_MAX}.`);

  if (/\sserver\.\d+=/.test(value)) {
    throw new InputError(place, `the line for ${key} lists several servers. Put each on its own line.`);
  }

  const [address = '', client = '', secure = ''] = value.split(';').map((part) => part.trim());
  if (address.includes('|')) {
    throw new InputError(place, `${key} has several addresses, but Zablab supports only one: ${SERVER_LINE_SYNTAX}`);
  }

  const [, host = '', quorum, election, role = 'participant'] =
    /^(\[[^\]]*\]|[^:[\]]+):(\d+):(\d+)(?::(\w+))?$/.exec(address) ?? [];
  if (quorum === undefined || election === undefined) {
    throw new InputError(place, `${key}=${value} is missing a port. Use the form ${SERVER_LINE_SYNTAX}`);
  }

  if (!['participant', 'observer'].includes(role.toLowerCase())) {
    throw new InputError(place, `the role must be participant or observer, but got "${role}".`);
  }

  if (quorum === election) {
    throw new InputError(
      place,
      `the quorum and election ports are both ${quorum}. Use different ports, such as 2888:3888.`,
    );
  }

  parsePort(quorum, place);
  parsePort(election, place);
  const portIn = (part: string): number | null =>
    part === '' ? null : parsePort(/^(?:.*:)?(\d+)$/.exec(part)?.[1] ?? part, place);
  const isObserver = role.toLowerCase() === 'observer';
  const text = `${hostText(host.replace(/[[\]]/g, ''))}:${quorum}:${election}:${isObserver ? 'observer' : 'participant'}${clientText(client)}`;
  return { sid, isObserver, clientPort: portIn(client), securePort: portIn(secure), text, place };
}

/** Formats the client address. A port without a host listens on all addresses. */
function clientText(client: string): string {
  if (client === '') return '';
  return client.includes(':') ? `;${client}` : `;0.0.0.0:${client}`;
}

function parsePort(text: string, place: SourceLocation): number {
  const port = /^\d{1,5}$/.test(text) ? Number(text) : Number.NaN;
  if (port <= 65_535) return port;
  throw new InputError(place, `a port must be a number from 0 to 65535, but got "${text}".`);
}

/** QuorumPeerConfig.parseDynamicConfig and checkValidity: checks the number of voters and the required limits. */
function checkQuorum(
  servers: readonly ServerLine[],
  settings: readonly RawSetting[],
  { zoo }: ResolvedSettings,
  file: string,
): void {
  const place = { file, line: 0, column: 0 };
  const voters = servers.filter(({ isObserver }) => !isObserver);
  const observer = servers.find(({ isObserver }) => isObserver);
  const isAlone = zoo.standaloneEnabled !== false;
  if (voters.length === 0 && !isAlone) {
    throw new InputError(place, 'standaloneEnabled=false needs at least one voting server.');
  }

  if (observer !== undefined && (voters.length === 0 || (voters.length === 1 && isAlone))) {
    throw new InputError(
      observer.place,
      `an observer needs at least two voters, but this ensemble has ${voters.length}.`,
    );
  }

  if (voters.length < 2 && isAlone) return;
  for (const key of ['initLimit', 'syncLimit']) {
    if (!settings.some((setting) => setting.key === key)) {
      throw new InputError(place, `${key} is missing. Set it to a number of ticks, such as ${key}=10.`);
    }
  }
}

/** ID-05: the session IDs of a server whose ID is above 254 would be mistaken for the owner field of TTL znodes. */
function checkIds(servers: readonly ServerLine[], { server }: ResolvedSettings): void {
  const large = servers.find(({ sid }) => sid > 254);
  if (large !== undefined && server.extendedTypesEnabled === true) {
    throw new InputError(
      large.place,
      `server.${large.sid} is too high. With extendedTypesEnabled=true, server IDs go up to 254.`,
    );
  }
}

/** Returns the configured client ports. If two servers would share one, all ports count up from the first. */
function assignClientPorts(
  servers: readonly ServerLine[],
  clientPort: number | null,
): { readonly ports: number[]; readonly warnings: string[] } {
  if (servers.length === 0) return { ports: [clientPort ?? DEFAULT_PORT], warnings: [] };
  const wanted = servers.map((server) => server.clientPort ?? clientPort ?? DEFAULT_PORT);
  if (new Set(wanted).size === wanted.length || wanted.every((port) => port === 0)) {
    return { ports: wanted, warnings: [] };
  }

  const first = wanted[0] ?? DEFAULT_PORT;
  const last = first + wanted.length - 1;
  return {
    ports: wanted.map((_, i) => first + i),
    warnings: [
      `several servers use client port ${first}. They share one machine here, so they listen on ports ${first} to ${last}`,
    ],
  };
}

/** QuorumVerifier.toString: formats the configuration. A configuration from a file has version 0. */
function formatQuorumConfig(servers: readonly ServerLine[], groups: readonly string[]): string {
  return servers.length === 0 ? '' : [...linesOf(inTextOrder(servers)), ...groups, 'version=0'].join('\n');
}

function linesOf(servers: readonly ServerLine[]): string[] {
  return servers.map(({ sid, text }) => `server.${sid}=${text}`);
}

function buildScenarioJson(file: string, servers: readonly ServerLine[]): string {
  const listed = servers.map(({ sid, isObserver }) => ({
    name: `s${sid}`,
    sid: String(sid),
    ...(isObserver ? { observer: 'true' } : {}),
  }));
  return `${JSON.stringify({ name: file, ensemble: { servers: listed.length === 0 ? '1' : listed } })}\n`;
}

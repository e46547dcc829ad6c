/** Parses and formats `server.N=` lines of a configuration (QuorumPeer.QuorumServer). */

import { ConfigError, illegalArgument, splitParts, trimmed } from './config-error.ts';

interface ClientAddress {
  readonly host: string;
  readonly port: number;
}

export interface ServerLine {
  readonly sid: number;
  readonly learnerType: 'PARTICIPANT' | 'OBSERVER';
  readonly host: string;
  readonly quorumPort: number;
  readonly electionPort: number;
  /** Address for clients; null if the line has none. */
  readonly client: ClientAddress | null;
  /** Address for TLS clients, if the line has one. */
  readonly secureClient?: ClientAddress;
}

const WRONG_FORMAT =
  ' does not have the form server_config or server_config;client_config where server_config is the pipe separated list of host:port:port or host:port:port:type and client_config is ';
const CLIENT_FORMAT = 'port or host:port';
const SECURE_CLIENT_FORMAT =
  "host:clientPort;host:secureClientPort or clientPort or host:clientPort or ';secureClientPort' or ';host:secureClientPort'";

/**
 * QuorumServer.initializeWithAddressString (RCFG-02). A client port without a host is open on all addresses. Throws a
 * ConfigError for an invalid line. From 3.10, a zoo.cfg's line may end in a TLS port, and then needs no plain one.
 */
export function parseServerLine(sid: number, spec: string, mayHaveSecurePort = false): ServerLine {
  const [servers, clientSpec = '', ...more] = splitParts(spec, ';');
  if (servers === undefined) throw illegalArgument('Index 0 out of bounds for length 0');

  const wrongFormat = spec + WRONG_FORMAT + (mayHaveSecurePort ? SECURE_CLIENT_FORMAT : CLIENT_FORMAT);
  const hasTooManyParts = more.length > 0 && !mayHaveSecurePort;
  const client = clientSpec === '' || hasTooManyParts ? null : clientOf(clientSpec, wrongFormat);
  // ZooKeeper ignores the TLS port if anything follows it.
  const secureSpec = mayHaveSecurePort && more.length === 1 ? more[0] : undefined;
  const secure = secureSpec === undefined ? {} : { secureClient: clientOf(secureSpec, wrongFormat) };

  const [address = '', ...others] = splitParts(servers, '|');
  if (others.length > 0) {
    throw new ConfigError(`Multiple address feature is disabled, but multiple addresses were specified for sid ${sid}`);
  }

  const [host = '', quorum, election, role, ...rest] = hostAndPorts(address);
  if (hasTooManyParts || quorum === undefined || election === undefined || rest.length > 0) {
    throw new ConfigError(wrongFormat);
  }

  const quorumPort = portOf(host, quorum);
  const electionPort = portOf(host, election);
  if (quorumPort === electionPort) {
    throw new ConfigError(
      `Client and election port must be different! Please update the configuration file on server.${sid}`,
    );
  }

  return { sid, learnerType: roleOf(role), host: hostText(host), quorumPort, electionPort, client, ...secure };
}

function clientOf(text: string, wrongFormat: string): ClientAddress {
  const parts = hostAndPorts(text);
  if (parts.length > 2) throw new ConfigError(wrongFormat);
  const [host, port = ''] = parts.length === 2 ? parts : ['0.0.0.0', parts[0]];
  return { host: hostText(host ?? ''), port: portOf('null', port) };
}

/** ConfigUtils.getHostAndPort: splits an address at its colons. An IPv6 address must be in brackets. */
function hostAndPorts(text: string): string[] {
  if (!text.startsWith('[')) return splitParts(text, ':');
  const end = text.indexOf(']');
  if (end === -1) throw new ConfigError(`${text} starts with '[' but has no matching ']:'`);
  if (end + 2 === text.length) throw new ConfigError(`${text} doesn't have a port after colon`);
  return end + 2 < text.length
    ? [text.slice(1, end), ...splitParts(text.slice(end + 2), ':')]
    : [text.replace(/[[\]]/g, '')];
}

/**
 * InetSocketAddress.getHostString. An empty host becomes localhost, and an IPv6 address is written with all eight
 * groups.
 */
export function hostText(host: string): string {
  if (host === '') return 'localhost';
  if (!host.includes(':')) return host;

  const [left = [], right] = host.split('::').map((half) => half.split(':').filter((part) => part !== ''));
  const zeros =
    right === undefined ? [] : Array.from({ length: Math.max(0, 8 - left.length - right.length) }, () => '0');
  const parts = [...left, ...zeros, ...(right ?? [])];
  return parts.every((part) => /^[0-9a-f]{1,4}$/i.test(part))
    ? `[${parts.map((part) => Number.parseInt(part, 16).toString(16)).join(':')}]`
    : `[${host}]`;
}

function portOf(host: string, text: string): number {
  const port = /^[+-]?\d{1,10}$/.test(text) ? Number(text) : Number.NaN;
  if (Number.isNaN(port)) throw new ConfigError(`Address unresolved: ${host}:${text}`);
  if (port < 0 || port > 65_535) throw illegalArgument(`port out of range:${port}`);
  return port;
}

function roleOf(text = 'participant'): ServerLine['learnerType'] {
  const role = trimmed(text).toUpperCase();
  if (role === 'PARTICIPANT' || role === 'OBSERVER') return role;
  throw new ConfigError(`Unrecognised peertype: ${text}`);
}

/** QuorumServer.toString, with the key in front (RCFG-01). */
export function formatServerLine({ sid, learnerType, host, quorumPort, electionPort, client }: ServerLine): string {
  const clientText = client === null ? '' : `;${client.host}:${client.port}`;
  return `server.${sid}=${host}:${quorumPort}:${electionPort}:${learnerType.toLowerCase()}${clientText}`;
}

/** Hosts that exist on every machine. Two servers may both use them (RCFG-09). */
const SPECIAL = /^(localhost|127\..*|0\.0\.0\.0|::1?|\[::1?\])$/;

/** QuorumServer.checkAddressDuplicate: whether both servers use the same host and port. */
export function sharesAddress(one: ServerLine, other: ServerLine): boolean {
  const others = addressesOf(other);
  return addressesOf(one).some((address) => others.includes(address));
}

function addressesOf({ host, quorumPort, electionPort, client }: ServerLine): string[] {
  const all = [{ host, port: quorumPort }, { host, port: electionPort }, ...(client === null ? [] : [client])];
  return all.flatMap((each) => (SPECIAL.test(each.host) ? [] : [`${each.host}:${each.port}`]));
}

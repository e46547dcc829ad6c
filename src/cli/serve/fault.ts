/** `zablab fault`: sends faults and status requests to the control port of a running `zablab serve`. */

import { z } from 'zod';
import { formatCount, pluralize } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { VERSION } from '../../base/version.ts';
import { noZxid, parseZxid, zxidText } from '../../base/zxid.ts';
import { InputError } from '../../scenario/input-error.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import type { OutputFlags } from '../io/printer.ts';
import { formatTable, type Terminal } from '../io/terminal.ts';

export interface FaultFlags extends OutputFlags {
  readonly control?: string;
}

/** Maximum number of clients that a status lists. */
const CLIENTS_MAX = 20;
const CONTROL_URL = 'http://127.0.0.1:8180';

const serverStatus = z.object({
  name: z.string(),
  host: z.string(),
  port: z.number(),
  state: z.string(),
  paused: z.boolean(),
  serving: z.boolean(),
  epoch: z.number(),
  zxid: z.string(),
});
const clientStatus = z.object({
  address: z.string(),
  name: z.string().nullable().default(null),
  session: z.string().nullable(),
  server: z.string().nullable(),
  ephemerals: z.array(z.string()),
  cutOff: z.boolean(),
});
const ensembleStatus = z.object({
  leader: z.string().nullable(),
  connections: z.number(),
  servers: z.array(serverStatus),
  clients: z.array(clientStatus).default([]),
});
const faultResponse = z.object({
  did: z.array(z.string()),
  applied: z.boolean(),
  already: z.boolean().default(false),
  missed: z.array(z.string()).default([]),
});
const errorResponse = z.object({ error: z.string() });

export async function faultCommand(
  line: string,
  { control: address = CONTROL_URL, json = false, quiet = false }: FaultFlags,
  terminal: Terminal,
): Promise<ExitCode> {
  const control = /^\d+$/.test(address) ? `http://127.0.0.1:${address}` : address;
  const asksForStatus = line === '' || line === 'status';
  const answer = await callControlPort(control, asksForStatus ? '/status' : '/fault', asksForStatus ? null : line);
  if (json) terminal.out(`${JSON.stringify(answer, null, 2)}\n`);
  if (asksForStatus) {
    if (!json) terminal.out(statusText(answer, control, quiet));
    return EXIT_CODE.ok;
  }

  const { did, applied, already, missed } = parseResponse(faultResponse, answer, control);
  if (!json) {
    terminal.out(
      [...did, ...missed.map((words) => `missed: ${words}`)].map((words) => `${escapeControlChars(words)}\n`).join(''),
    );
  }

  return missed.length === 0 && (applied || already) ? EXIT_CODE.ok : EXIT_CODE.failed;
}

async function callControlPort(control: string, path: string, body: string | null): Promise<unknown> {
  const place = { file: '--control', line: 0, column: 0 };
  if (!URL.canParse(path, control)) {
    throw new InputError(place, `must be a URL or a port, but got "${control}". For example: ${CONTROL_URL}`);
  }
  try {
    const response = await fetch(new URL(path, control), body === null ? {} : { method: 'POST', body });
    const answer: unknown = await response.json();
    if (response.ok) return answer;

    const { error } = errorResponse.parse(answer);
    const [message = '', ...hints] = error.replace(/^control(:\d+:\d+)?: /, '').split('\n  ');
    throw new InputError(
      { ...place, file: 'fault' },
      message,
      hints.map((hint) => escapeControlChars(hint)),
    );
  } catch (error) {
    if (error instanceof InputError) throw error;
    throw new InputError(
      place,
      `\`zablab serve\` isn't answering at ${control}. Start it, or pass the control address that it printed.`,
    );
  }
}

function parseResponse<S extends z.ZodType>(schema: S, answer: unknown, control: string): z.output<S> {
  const parsed = schema.safeParse(answer);
  if (parsed.success) return parsed.data;
  throw new InputError(
    { file: '--control', line: 0, column: 0 },
    `the program at ${control} isn't \`zablab serve\` ${VERSION}. Check the address, and make sure both commands use the same Zablab version.`,
  );
}

function statusText(answer: unknown, control: string, isQuiet: boolean): string {
  const { leader, connections, servers, clients } = parseResponse(ensembleStatus, answer, control);
  const rows = servers.map(({ name, host, port, state, paused, serving, epoch, zxid }) => [
    name,
    `${host}:${port}`,
    `${state}${paused ? ', paused' : ''}${state === 'down' || state === 'off' || serving ? '' : ', not serving'}`,
    `epoch ${epoch}`,
    `zxid ${zxidText(parseZxid(`0x${zxid}`) ?? noZxid)}`,
  ]);

  const more = clients.length > CLIENTS_MAX ? `and ${clients.length - CLIENTS_MAX} more\n` : '';
  const headline = `${leader === null ? 'no leader' : `${escapeControlChars(leader)} is the leader`}, ${pluralize(connections, 'connection')}\n`;
  return isQuiet
    ? headline
    : `${headline}${formatTable(rows)}${formatTable(clients.slice(0, CLIENTS_MAX).map(clientRow))}${more}`;
}

/** Returns the table row of a client, with the names that `zablab fault` accepts for it. */
function clientRow({ address, name, session, server, ephemerals, cutOff }: z.output<typeof clientStatus>): string[] {
  const where = cutOff ? 'cut off' : server === null ? 'not connected' : `connected to ${server}`;
  return [
    name === null ? address : `${escapeControlChars(name)} (${address})`,
    where,
    session === null ? 'no session' : `session ${session}`,
    `${escapeControlChars(ephemerals[0] ?? '')}${ephemerals.length > 1 ? ` and ${formatCount(ephemerals.length - 1)} more` : ''}`,
  ];
}

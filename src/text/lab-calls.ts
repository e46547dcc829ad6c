/** Formats the arguments of a student's function, with zxids as epoch and counter. */

import { zxidText } from '../base/zxid.ts';

export interface FunctionCall {
  readonly name: string;
  readonly args: readonly unknown[];
}

/** The handouts' names for each function's parameters. `planSync` takes one object, whose fields name themselves. */
const PARAMETERS: Readonly<Record<string, readonly string[]>> = {
  voteBeats: ['candidate', 'mine'],
  containsQuorum: ['sids', 'voters'],
  commits: ['isQuorum', 'acks'],
  raisesEpoch: ['lastAcceptedEpoch', 'epoch'],
  needsSnapshotAfter: ['mode'],
  truncationKeeps: ['records'],
  acquire: ['zk.name', 'root'],
  release: ['own'],
  guardedSet: ['own', 'path', 'data'],
};

/** This many consecutive transactions, or more, appear as a range. */
const RANGE_MIN = 5;

/** Returns a heading, and a line for each argument. */
export function formatCall({ name, args }: FunctionCall): string {
  const named = PARAMETERS[name]?.map((parameter, i) => [parameter, args[i]] as const) ?? args.flatMap(fieldsOf);
  return [
    `${name} was called with`,
    ...named.map(([parameter, value]) => `  ${parameter}: ${formatValue(value, parameter)}`),
  ].join('\n');
}

export function formatCallInline({ name, args }: FunctionCall): string {
  return `${name}(${args.map((each) => formatValue(each, '')).join(', ')})`;
}

function formatValue(value: unknown, name: string): string {
  if (typeof value === 'number' && /zxid$/i.test(name) && value >= 0) return zxidText(value);
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);

  if (Array.isArray(value)) {
    const entries = value.every(isTransaction)
      ? formatTransactions(value)
      : value.map((each) => formatValue(each, name));
    return `[${entries.join(', ')}]`;
  }

  const fields = fieldsOf(value).map(([field, each]) => `${field}: ${formatValue(each, field)}`);
  return `{ ${fields.join(', ')} }`;
}

function formatTransactions(log: readonly { readonly zxid: number }[]): string[] {
  const runs: string[][] = [];
  for (const [i, { zxid }] of log.entries()) {
    if (log[i - 1]?.zxid !== zxid - 1) runs.push([]);
    runs.at(-1)?.push(zxidText(zxid));
  }
  return runs.flatMap((run) => (run.length < RANGE_MIN ? run : `${run[0]} to ${run.at(-1)}`));
}

function isTransaction(value: unknown): value is { readonly zxid: number } {
  const [first, ...others] = fieldsOf(value);
  return first?.[0] === 'zxid' && others.length === 0;
}

function fieldsOf(value: unknown): [string, unknown][] {
  return typeof value === 'object' && value !== null ? Object.entries(value) : [];
}

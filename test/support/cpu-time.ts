// Measures CPU time, which unlike wall time hardly depends on what else the machine is doing.

import { readdirSync, readFileSync } from 'node:fs';

interface ProcessTimes {
  readonly pid: number;
  readonly parent: number;
  /** Its own time, and that of its children that have ended. */
  readonly seconds: number;
}

/** Only Linux reports the time of other processes, in /proc. */
export const MEASURES_CHILDREN = process.platform === 'linux';

const TICKS_PER_SECOND = 100;
const CALIBRATION_ROUNDS = 6;

/** A process never becomes a descendant later, and reading every one after each test would cost more than many tests. */
let unrelatedPids = new Set<number>();

/**
 * Returns the CPU seconds that this process and its descendants have used, including those still running, such as a
 * browser.
 */
export function cpuSeconds(): number {
  if (!MEASURES_CHILDREN) return ownSeconds();

  const pids = new Set(readdirSync('/proc').map(Number).filter(Number.isInteger));
  const processes = [...pids.difference(unrelatedPids)].flatMap(readTimes);
  const family = processes.filter(({ pid }) => pid === process.pid);
  for (const { pid } of family) family.push(...processes.filter(({ parent }) => parent === pid));
  unrelatedPids = pids.difference(new Set(family.map(({ pid }) => pid)));

  return family.reduce((sum, { seconds }) => sum + seconds, 0);
}

/**
 * Returns the CPU seconds of a fixed piece of work, which tell how fast this machine is. It copies small objects and
 * looks up strings, as the simulator does, but uses none of Zablab's code, or a slower simulator would make its tests
 * look cheaper.
 */
export function calibrationSeconds(): number {
  // The first rounds mostly measure the compiler.
  return Math.min(...Array.from({ length: CALIBRATION_ROUNDS }, timeFixedWork));
}

function timeFixedWork(): number {
  const start = ownSeconds();

  const nodes = new Map<string, { version: number; children: number[] }>();
  for (let step = 0; step < 20_000; step++) {
    const path = `/node-${(step * 7919) % 503}`;
    const node = nodes.get(path) ?? { version: 0, children: [] };
    nodes.set(path, {
      ...node,
      version: node.version + 1,
      children: [...node.children.slice(-7), step].filter((child) => child % 5 > 0),
    });
  }

  return ownSeconds() - start;
}

function ownSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** Returns nothing if the process has just ended. See proc_pid_stat(5) for the fields. */
function readTimes(pid: number): ProcessTimes[] {
  let stat: string;
  try {
    stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
  } catch {
    return [];
  }

  // The command's name comes first, and may contain spaces and parentheses.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
  return [{ pid, parent: Number(fields[1]), seconds: ticks / TICKS_PER_SECOND }];
}

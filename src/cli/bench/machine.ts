/** The machine that a measurement was made on. */

import { arch, availableParallelism, cpus, platform } from 'node:os';
import type { BenchJson } from './bench-json.ts';

export type Machine = BenchJson['machine'];

export function currentMachine(): Machine {
  return {
    node: process.version,
    platform: `${platform()} ${arch()}`,
    cores: availableParallelism(),
    cpu: cpus()[0]?.model.trim() ?? 'unknown',
  };
}

export function describeMachine(machine: Machine): string {
  return `Node ${machine.node}, ${machine.platform}, ${machine.cores} cores, ${machine.cpu}`;
}

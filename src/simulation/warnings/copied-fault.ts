/** Warns of a `link` line that copies a value from a timed `network` fault, and keeps it after that fault has ended. */

import { NETWORK_KEY } from '../../actions/fault-settings.ts';
import type { ActionNote } from '../../actions/note.ts';
import { findRestoreTime } from '../../actions/timed-faults.ts';
import { networkQuality } from '../../kernel/link-path.ts';
import type { World } from '../../kernel/world.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import type { RunWarning } from './warning.ts';

export function copiedFaultWarning(world: World, line: ScriptLine, { action, applied }: ActionNote): RunWarning | null {
  if (line.verb !== 'link' || action.type !== 'link' || !applied) return null;

  const restoredAt = findRestoreTime(world, NETWORK_KEY) ?? Infinity;
  if (restoredAt >= world.now + (line.for ?? Infinity)) return null;

  const [faulty, usual] = [networkQuality(world), world.config.network];
  const copiesLatency =
    line.value.latency === undefined && action.latencies === faulty.latencies && faulty.latencies !== usual.latencies;
  const copiesLoss = line.value.loss === undefined && faulty.lossPerMillion !== usual.lossPerMillion;
  if (!copiesLatency && !copiesLoss) return null;

  const key = copiesLatency ? 'latency' : 'loss';
  const text = `"${line.text}" copied the ${key} of a timed "network" fault, and keeps it after that fault ends. Give the line its own "${key}"`;
  return { kind: 'misread', text, place: line.place };
}

/** What might bring a cell's writes back. */

import type { WrittenLine } from './faults.ts';
import { describeRepair, faultOf } from './labels.ts';
import type { OutageMap } from './map.ts';
import type { ServerVote } from './measure.ts';

export interface CureCandidate {
  readonly label: string;
  readonly line: WrittenLine;
}

export interface Cure extends CureCandidate {
  readonly tries: number;
  /** The outage after each try that worked. */
  readonly outagesUs: readonly number[];
}

/** Restarting a server would end its stall, although a hung disk stays hung. */
export function listCureCandidates(
  map: OutageMap,
  faults: readonly string[],
  votes: readonly ServerVote[],
): CureCandidate[] {
  const repairs = faults
    .map((id) => faultOf(map, id))
    .map((fault) => ({ label: describeRepair(fault), line: fault.repair }));
  const voters = votes.filter(({ name }) => map.servers.some((server) => server.name === name && server.isVoter));

  const actOn = (verb: string, { name }: ServerVote): CureCandidate => ({
    label: `${verb} ${name}`,
    line: { [verb]: name },
  });
  return [
    ...repairs.filter(({ label }, i) => repairs.findIndex((other) => other.label === label) === i),
    ...voters.filter(({ health }) => health === 'running').map((voter) => actOn('restart', voter)),
    ...voters.filter(({ health }) => health !== 'stopped').map((voter) => actOn('kill', voter)),
  ];
}

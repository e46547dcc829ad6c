/** One repair for each thing that's wrong, however many links or threads it involves. */
import type { ActiveFault, FaultEndingLine } from '../../../../src/view/stage/faults.ts';
import type { StageViewModel } from '../../../../src/view/stage/stage.ts';
import { repairLabel } from '../../../text/repairs.ts';
import { nodeName } from '../lookups.ts';

export interface Repair {
  readonly label: string;
  readonly ends: readonly FaultEndingLine[];
}

/** With more subjects, the faults of one kind share a button. ZooKeeper's servers always do. */
const SUBJECTS_MAX = 2;

export function listRepairs(stage: StageViewModel): Repair[] {
  const faults = stage.faults.map((fault) => ({ ...fault, subject: findSubject(stage, fault) }));
  return [...new Set(faults.map(({ kind }) => kind))].flatMap((kind) => {
    const alike = faults.filter((fault) => fault.kind === kind);
    const subjects = [...new Set(alike.map(({ subject }) => subject))];
    const servers = subjects.filter((subject) => stage.servers.some(({ name }) => name === subject));
    const others = subjects.filter((subject) => !servers.includes(subject));
    const ofOthers = others.length > SUBJECTS_MAX ? [others] : others.map((subject) => [subject]);
    const groups = servers.length === 0 ? ofOthers : [servers, ...ofOthers];

    return groups.map((group) => ({
      label: repairLabel(kind, group),
      ends: alike.filter(({ subject }) => group.includes(subject)).flatMap(({ ends }) => ends),
    }));
  });
}

/** Several cuts go by the node that they have in common. Returns '' for a partition with no single victim. */
function findSubject(stage: StageViewModel, { kind, nodes, subject, isIsolation }: ActiveFault): string {
  if (kind === 'partition') return isIsolation === true ? subject : '';
  if (kind !== 'cut') return subject;

  const countCuts = (node: number): number =>
    stage.faults.filter((each) => each.kind === 'cut' && each.nodes.includes(node)).length;
  const isClient = (node: number): boolean => stage.clients.some((client) => client.node === node);
  const shared = nodes.filter((node) => countCuts(node) > 1).sort((a, b) => countCuts(b) - countCuts(a));
  const victim = shared.find(isClient) ?? shared[0];
  return victim === undefined ? subject : nodeName(stage, victim);
}

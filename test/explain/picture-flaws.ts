// Checks the labels in each step's picture against the notes of a separate replay, and against the picture's other
// parts.

import { notesOf, type EventNote } from '../../src/actions/note.ts';
import { parseZxid, zxidText } from '../../src/base/zxid.ts';
import { labeledStepsAt } from '../../src/explain/steps/callouts.ts';
import type { Explanation } from '../../src/explain/steps/explanation.ts';
import type { Scenario } from '../../src/scenario/parse-scenario.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import { isStopped } from '../../web/panes/ensemble/lookups.ts';
import { chooseStatus } from '../../web/panes/ensemble/scene/card-status.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { goTo } from '../../web/worker/session.ts';
import { NOTHING } from '../web/moment.ts';

/** A note that a callout's node must have had by the time that the callout is shown. */
const PROOFS: readonly (readonly [RegExp, (note: EventNote, zxid: number | null) => boolean])[] = [
  [
    /^Was told that (\S+)/,
    (note, zxid) => note.type === 'client-returned' && note.error === 'OK' && note.zxid >= zxid!,
  ],
  [/^Acked (\S+)/, (note, zxid) => note.type === 'logged' && note.zxid === zxid],
  [/^Proposed (\S+)/, (note, zxid) => note.type === 'broadcast' && note.zxid === zxid],
  [/^Committed (\S+) alone/, (note, zxid) => note.type === 'committed' && note.zxid === zxid],
  [/^Committed \S+ with|^Became/, (note) => note.type === 'established'],
  [/^Elected|^Won|^Was sent/, (note) => note.type === 'elected'],
  [/^Truncated/, (note) => note.type === 'truncated'],
  [/^Lost/, (note) => note.type === 'node-down'],
  [/^Set a watch/, (note) => note.type === 'client-returned'],
];

export function calloutFlaws(scenario: Scenario, { steps, event: end }: Explanation): string[] {
  const notes: { event: number; node: number; note: EventNote }[] = [];
  const simulation = openSimulation(openRun(scenario, { traced: true }), ({ world: { record } }) => {
    for (const note of notesOf(record)) notes.push({ event: record.id, node: record.node, note });
  });
  advanceSimulation(simulation, { events: end });

  return steps.flatMap(({ event, number }) => {
    const shown = labeledStepsAt(steps, event).flatMap(({ kind, callouts }) =>
      kind === 'bug' || kind === 'violation' ? [] : callouts,
    );
    const unproven = shown.filter(({ node, text }) => {
      const [pattern, isProof] = PROOFS.find(([each]) => each.test(text))!;
      const zxid = parseZxid(pattern.exec(text)![1] ?? '');
      return !notes.some((each) => each.event <= event && each.node === node && isProof(each.note, zxid));
    });
    return unproven.map(({ text }) => `"${text}" isn't true at step ${number}`);
  });
}

export function cardFlaws({ source }: Scenario, explanation: Explanation): string[] {
  const session = openSession({ text: source, file: 'run.yaml', seed: null, event: explanation.event });
  const flaws: string[] = [];

  for (const { event, kind, title, node: actor, zxids } of explanation.steps) {
    goTo(session, event);
    const { servers, subject, rejoins } = frameAt(session, NOTHING).stage;
    const marks = kind === 'violation' ? explanation.marks : [];
    const isCommitted = explanation.steps.some((each) => each.event < event && / commits \d/.test(each.title));
    const isLoss =
      isCommitted && kind === 'sync' && title.includes(' truncates ') && explanation.invariant.id === 'I-LOSS';

    for (const server of servers) {
      const write = subject?.servers.find(({ node }) => node === server.node)?.write ?? null;
      const rejoin = rejoins.find(({ node }) => node === server.node);
      const status = chooseStatus({
        server,
        write,
        rejoin,
        marks,
        comparison: undefined,
        alerts: [],
        tags: [],
        serverNames: [],
      });
      if (status?.kind !== 'stages') continue;

      const isMarked = marks.some((mark) => mark.on !== 'znode' && mark.node === server.node);
      if (isMarked) flaws.push(`${server.name} has checks instead of its harm`);
      if (isLoss && server.node === actor) {
        flaws.push(`${server.name} has checks as it loses ${zxids.map((zxid) => zxidText(zxid)).join()}`);
      }

      if (isStopped(server) && status.stages.some(({ isDone }) => !isDone)) {
        flaws.push(`${server.name} is down with a pending stage`);
      }
    }
  }
  return flaws;
}

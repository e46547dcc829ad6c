/** Draws a run of lab 7 as a space-time diagram, with one event for each recorded entry. */

import { drawSpaceTime, type SpaceTimeDiagramInput } from '../../explain/report/space-time.ts';
import { LAB_TEXT } from '../../text/labs.ts';
import { briefRows } from '../trace/story/lines.ts';
import type { ToldRun } from '../trace/write.ts';
import { runHeading, abbreviateJson } from './narration.ts';
import type { RunEntry, RunOutcome } from './state.ts';

export function drawRunDiagram(outcome: RunOutcome, { story, numbers }: ToldRun): string {
  const { plan, names, entries, violation } = outcome;
  const messages = entries.flatMap(({ server, line, cause }, id) => {
    const sender = entries[cause];
    if (line['event'] !== 'message' || sender === undefined) return [];
    const title = abbreviateJson(line['message'] ?? null);
    return [
      { family: 'broadcast' as const, title, from: sender.server, to: server, sent: cause + 1, received: id + 1 },
    ];
  });
  const last =
    violation === null || violation.entries.length === 0 ? entries.length : Math.max(...violation.entries) + 1;
  return drawSpaceTime({
    title: runHeading(plan),
    legend: { broadcast: LAB_TEXT.messages },
    nodes: names,
    roles: entries.flatMap(listRoleChanges),
    events: entries.map((entry, i) => ({ id: i + 1, at: entry.at })),
    lines: briefRows(story).flatMap(({ event, text }) => {
      const id = numbers.indexOf(event);
      const entry = entries[id];
      return entry === undefined ? [] : [{ event: id + 1, at: entry.at, subject: '', text }];
    }),
    messages,
    violation: violation === null ? null : { property: violation.rule, event: last },
    explanation: story.verdict?.text ?? '',
  });
}

/** Returns how an entry changes its server's line: up, down, or leading an epoch. */
function listRoleChanges({ at, server, line, actions }: RunEntry, index: number): SpaceTimeDiagramInput['roles'] {
  const moment = { event: index + 1, at, node: server, epoch: 0 };
  if (line['event'] === 'start') return [{ ...moment, role: 'looking' }];
  if (line['event'] === 'crash') return [{ ...moment, role: 'down' }];
  return actions.flatMap((action) =>
    action.do === 'lead' && action.epoch !== null ? { ...moment, role: 'leader', epoch: action.epoch } : [],
  );
}

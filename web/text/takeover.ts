/** The sentences above a takeover's chart. Servers and clients that share a cause share one. */
import { joinWithAnd } from '../../src/base/english.ts';
import { compareText } from '../../src/base/text.ts';
import { describeHangUp } from '../../src/text/connection-loss.ts';
import type { HangUp } from '../../src/view/live/hang-ups.ts';
import type { StepFacts } from '../../src/view/live/steps.ts';
import { reasonTopic, type TakeoverLead } from '../../src/view/live/story-entries.ts';
import type { StoryRow } from '../../src/view/live/story-rows.ts';
import { groupByKey } from '../../src/view/logs/collapse.ts';
import type { RunInfo } from '../protocol/protocol.ts';
import { listText } from './lists.ts';
import { rowText } from './story.ts';

type Trigger = Extract<StepFacts, { readonly kind: 'trigger' }>;

const lossOf = ({ quoted: { facts } }: StoryRow): HangUp[] =>
  facts.kind === 'event' && facts.loss ? [facts.loss] : [];
const distinctNames = (names: readonly string[]): string[] => [...new Set(names)].sort(compareText);
const clientsOf = (losses: readonly HangUp[]): string[] => distinctNames(losses.map(({ client }) => client));

/** Only the first follower that loses its leader has a row, so `leavers` names them all. */
export function reasonsText(
  { action, reasons }: TakeoverLead,
  run: RunInfo | null,
  leavers: readonly string[] = [],
): string {
  const trigger = reasons.map(({ quoted }) => quoted.facts).find(isLeaderLoss);
  const dropped = reasons.filter((row) => lossOf(row).some(({ departure }) => departure === trigger?.why));
  const others = reasons.filter((row) => !dropped.includes(row));

  const sentences = groupByKey(others, reasonTopic).map(([row, ...alike]) => {
    if (row.quoted.facts === trigger) {
      return departureText(trigger, leavers, dropped.flatMap(lossOf), row === others[0] ? action : null);
    }
    const [loss] = lossOf(row);
    return loss === undefined ? rowText(row, run) : lossesText([loss, ...alike.flatMap(lossOf)]);
  });

  return sentences.join(' ');
}

function isLeaderLoss(facts: StepFacts): facts is Trigger {
  return facts.kind === 'trigger' && (facts.why === 'leader-lost' || facts.why === 'leader-silent');
}

/**
 * `dropped` are the clients of the followers that left for the same reason. `action` is the sentence right before this
 * one.
 */
function departureText(
  { server, leader, why }: Trigger,
  leavers: readonly string[],
  dropped: readonly HangUp[],
  action: StoryRow | null,
): string {
  const servers = distinctNames([
    server,
    ...(why === 'leader-lost' ? leavers : []),
    ...dropped.map((loss) => loss.server),
  ]);

  const [s, connections] = servers.length === 1 ? ['s', 'its connection'] : ['', 'their connections'];
  const targets = action?.last.facts.kind === 'fault' ? action.last.facts.actions.flatMap((each) => each.targets) : [];
  const whom = targets.length > 0 && targets.every((target) => target === leader) ? 'it' : leader;

  const clauses = [
    why === 'leader-lost' ? `lose${s} ${connections} to ${whom}` : `give${s} up on ${whom}`,
    ...(dropped.length === 0 ? [] : [`drop${s} ${listText(clientsOf(dropped), 'client')}`]),
    `start${s} an election`,
  ];

  return `${listText(servers, 'follower')} ${joinWithAnd(clauses)}.`;
}

function lossesText(losses: readonly [HangUp, ...HangUp[]]): string {
  const clients = clientsOf(losses);
  const servers = distinctNames(losses.map(({ server }) => server));
  const group = { servers: listText(servers, 'server'), serverCount: servers.length, clientCount: clients.length };
  return `${listText(clients, 'client')} ${describeHangUp(losses[0].cause, group)}.`;
}

/**
 * Text about an application. Roles, workloads, and errors are the program's own words, so no sentence relies on their
 * meaning or number.
 */
import { formatCount, joinFirstFew, pluralize } from '../../src/base/english.ts';
import { shortenMiddle, truncateText } from '../../src/base/text.ts';
import { timeSpanText } from '../../src/text/time.ts';
import type { OldSession } from '../../src/view/live/expiry-steps.ts';
import type { ApplicationCost, ClientWait, Handover, WorkloadCost } from '../../src/view/application/cost.ts';
import type { ApplicationStatus, RoleHolder } from '../../src/view/application/status.ts';
import type { ProcessStatus } from '../../src/view/application/picture/processes.ts';
import type { RoleFacts } from '../../src/view/application/recipe-steps.ts';
import type { ApplicationSpan } from '../../src/view/timeline/application-lanes.ts';
import { breakageText, healthItemText } from './application-health.ts';
import { stallLabels } from './timeline.ts';

export const APPLICATION_TEXT = {
  title: 'Application',
  showServers: 'Show servers',
  showApplication: 'Show application',
  tries: 'Try',
  expired: 'session expired',
  succeeded: 'succeeded',
  failed: 'failed',
} as const;

export const STATUS_TEXT: Readonly<Record<ProcessStatus, string>> = {
  connected: 'connected',
  connecting: 'connecting',
  'cut-off': 'cut off',
  closed: 'no session',
  stalled: 'stalled',
  frozen: 'frozen',
  paused: 'paused',
  down: 'down',
  'not-started': 'not started',
};

/** A sentence with a figure to emphasize. */
export type Emphasized = readonly [before: string, figure: string, after: string];

export const quote = (text: string): string => `“${truncateText(text, 48)}”`;
export const workloadTitle = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);

export const withoutZeros = (path: string): string => path.replace(/\d{10}$/, (number) => `…${Number(number)}`);

/** Drops the prefix and the padding of a sequential znode's name. */
export const shortPath = (path: string): string =>
  shortenMiddle(
    path.replace(/[^/]*(\d{10})$/, (_, n: string) => `…${Number(n)}`),
    32,
  );

/** Labels for a span of the timeline, from longest to shortest. */
export function spanLabels(span: ApplicationSpan): readonly string[] {
  const { kind, name, from, to } = span;
  if (kind === 'stall' && span.processes.length > 0) return [`${joinFirstFew(span.processes)} got stuck`, 'Stuck'];
  if (kind === 'stall') return stallLabels(span).toSpliced(-1, 0, ...(span.isDowntime ? [] : ['Waiting']));
  if (kind === 'outage') return [`${name} waited ${timeSpanText(to - from)}`, timeSpanText(to - from)];
  if (kind === 'leader') return [`${name} leads epoch ${span.epoch}`, `${name} leads`, name];
  return [kind === 'down' ? 'down' : truncateText(name)];
}

export function roleStepText(facts: RoleFacts): string {
  return `${facts.client} ${facts.after === 'watch' ? 'got a watch event' : 'lost its session'}, and now ${roleClause(facts)}.`;
}

export const sessionText = (client: string, old: OldSession): string =>
  `${client}’s ${old === null ? '' : 'old '}session`;

export function expiryText(client: string, deleted: readonly string[], old: OldSession = null): string {
  return `${sessionText(client, old)} expires${deleted.length === 0 ? '' : `, so ZooKeeper deletes ${joinFirstFew(deleted.map(shortPath))}`}`;
}

function roleClause({ role: { name, recipe, isHolder } }: Pick<RoleHolder, 'role'>): string {
  if (recipe === null) return `reports ${quote(name)}`;
  return isHolder ? `is the ${name} of ${recipe}` : `waits for ${recipe}`;
}

/** Says that a process believes something that's no longer true; null if none does. */
export function staleText({ stale, absent }: ApplicationStatus): string | null {
  if (stale === null) return null;
  const { name, role, rival } = stale;
  const [one, both] = role.recipe === null ? ['reports', 'report'] : ['acts as', 'act as'];
  const what = role.recipe === null ? quote(role.name) : `the ${role.name} of ${role.recipe}`;
  const absence = absent.find(({ names }) => names.includes(name));
  if (rival !== null && role.recipe === null && (absence?.status === 'paused' || absence?.status === 'frozen')) {
    return `${rival} is ${what} now. ${name} only believes that it is, because it’s ${STATUS_TEXT[absence.status]}.`;
  }

  return rival === null
    ? `${name} still ${one} ${what}, but its session has expired.`
    : `${name} and ${rival} both ${both} ${what}, but ${name}’s session has expired.`;
}

/** Describes the application while ZooKeeper is working. */
export function applicationStateText({ workloads, holder, overdue, absent, health }: ApplicationStatus): string {
  const broken = health.items.find(({ isBroken }) => isBroken);
  if (broken !== undefined) return healthItemText(broken);

  const isExplained = health.excuse === 'fault' || absent.length > 0;
  const failing = workloads.find(({ hasJustFailed }) => hasJustFailed);
  const sentences = [
    ...absent.map(
      ({ names, status }) => `${joinFirstFew(names)} ${names.length === 1 ? 'is' : 'are'} ${STATUS_TEXT[status]}.`,
    ),
    ...(overdue === null ? [] : [`${overdue.client} is still waiting for ${overdue.workload}.`]),
    ...(failing === undefined ? [] : [`${workloadTitle(failing.name)} failed a moment ago.`]),
    ...(holder === null ? [] : [`${holder.name} ${roleClause(holder)}.`]),
    ...health.items.filter(({ state }) => state === 'lapsed' && !isExplained).map(healthItemText),
  ];

  return sentences.length === 0 ? 'Click a process to break something.' : sentences.slice(0, 2).join(' ');
}

const waitText = ({ durationUs, isUnfinished }: Omit<ClientWait, 'client'>): string =>
  `${isUnfinished ? 'at least ' : ''}${timeSpanText(durationUs)}`;

/** The result card's headline; null if the one about ZooKeeper's writes says more. */
export function costText({
  hasPrograms,
  workloads: [worst],
  handover,
  expiries,
  broken,
}: ApplicationCost): Emphasized | null {
  if (broken !== null) return [breakageText(broken), '', ''];
  const isHarmed = worst !== undefined && worst.effect !== 'continued' && worst.effect !== 'idle';
  if (isHarmed && hasPrograms) return workloadText(worst);

  if (isHarmed && handover?.role?.recipe !== undefined && worst.wait?.client === handover.to) {
    return [`${handover.to} waited `, waitText(worst.wait), ` for ${handover.path}.`];
  }

  if (handover !== null && handover.vacantUs !== null) {
    return [`${withoutZeros(handover.path)} had no running holder for `, timeSpanText(handover.vacantUs), '.'];
  }

  if (!hasPrograms) return null;
  if (worst !== undefined) return workloadText(worst);
  return [`${expiries.length === 0 ? 'No session' : pluralize(expiries.length, 'session')} expired.`, '', ''];
}

function workloadText({ name, effect, failed, wait, gap }: WorkloadCost): Emphasized {
  const title = workloadTitle(name);
  const figure = timeSpanText(wait?.durationUs ?? 0);
  const sentences: Readonly<Record<WorkloadCost['effect'], Emphasized>> = {
    waiting: [`${wait?.client} had no success with ${name} for at least `, figure, '.'],
    stopped: [`${title} stopped for `, figure, '.'],
    delayed: [`${wait?.client} waited `, figure, ` for ${name}.`],
    failed: [`${title} failed `, failed === 1 ? 'once' : `${formatCount(failed)} times`, '.'],
    unstarted: [`No request of ${name} began for `, gap === null ? '' : waitText(gap), '.'],
    continued: [`${title} continued without a failure.`, '', ''],
    idle: ['No measured request ended in the meantime.', '', ''],
  };
  return sentences[effect];
}

/** Sequential znodes may be a mere list, so only a new role shows that the next in line took over. */
export function handoverText({ to, path, isLine, role }: Handover): string {
  return isLine && role === null ? `${to} became first in line.` : `${to} took over ${withoutZeros(path)}.`;
}

const EXPIRIES_NAMED = 2;

/** The result card's rows: what happened how long after the first fault, and then each workload's figures. */
export function costRows(
  { hasPrograms, expiries, handover, workloads, broken }: ApplicationCost,
  faultAt: number,
): (readonly [label: string, figure: string])[] {
  const moments =
    expiries.length > EXPIRIES_NAMED
      ? expiries.slice(-1).map(({ at }) => ({ at, label: `${expiries.length} sessions had expired` }))
      : expiries.map(({ at, client }) => ({ at, label: `${client}’s session expired` }));

  if (handover !== null && handover.role !== null) {
    const { to, at, role } = handover;
    moments.push({
      at,
      label: role.recipe === null ? `${to} reported ${quote(role.name)}` : `${to} became the ${role.name}`,
    });
  }

  const history = moments
    .sort((a, b) => a.at - b.at)
    .map(({ at, label }, i) => {
      const before = moments[i - 1];
      return [
        label,
        before === undefined ? `after ${timeSpanText(at - faultAt)}` : `${timeSpanText(at - before.at)} later`,
      ] as const;
    });

  const figures = workloads.flatMap(({ name, effect, failed, wait, outage, gap }, i) => {
    const isFirst = i === 0 && broken === null;
    if (effect === 'continued' || effect === 'idle') return [];

    const gaps =
      gap === null || gap.durationUs <= (outage?.durationUs ?? 0)
        ? []
        : [[`Longest gap in ${name}`, waitText(gap)] as const];
    if (effect === 'unstarted') return isFirst ? [] : gaps;

    const isInHeadline = isFirst && effect !== 'failed' && wait?.durationUs === outage?.durationUs;
    return [
      ...(outage === null || isInHeadline
        ? []
        : [[`Longest wait for ${name} (${outage.client})`, waitText(outage)] as const]),
      ...gaps,
      ...(failed === 0 || (isFirst && effect === 'failed') ? [] : [[`Failed ${name}`, formatCount(failed)] as const]),
    ];
  });

  return hasPrograms ? [...history, ...figures] : history;
}

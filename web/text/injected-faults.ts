/** Says what was done, such as `You killed s1 and s2.` One click can be many actions, so those that are alike share a clause. */
import { joinWithAnd, pluralize } from '../../src/base/english.ts';
import type { FaultAction } from '../../src/view/live/fault-actions.ts';
import type { FaultResult } from '../../src/view/live/fault-results.ts';
import { listText } from './captions.ts';

interface Wording {
  readonly active: string;
  /** If it differs from the active form. */
  readonly passive?: string;
  /** The part of the target that's affected. */
  readonly part?: string;
}

const WORDINGS: Partial<Record<FaultAction['verb'], Wording>> = {
  isolate: { active: 'isolated' },
  kill: { active: 'killed' },
  pause: { active: 'paused' },
  stop: { active: 'stopped' },
  restart: { active: 'restarted' },
  wipe: { active: 'wiped' },
  remove: { active: 'destroyed' },
  'power-loss': { active: 'cut the power to', passive: 'powered off' },
  'disconnect-client': { active: 'disconnected' },
  'move-client': { active: 'moved' },
  cut: { active: 'cut' },
  link: { active: 'changed' },
  network: { active: 'changed' },
  disk: { active: 'degraded', part: 'disk' },
  clock: { active: 'changed', part: 'clock' },
  dns: { active: 'broke', passive: 'broken', part: 'DNS name' },
  close: { active: 'reset', part: 'connection' },
  expire: { active: 'expired', part: 'session' },
};

const CLAUSES_MAX = 3;

type Subject = readonly [text: string, isPlural: boolean];

const distinct = <T>(items: readonly T[]): T[] => [...new Set(items)];

export function faultsText({ faults, faultCount }: Pick<FaultResult, 'faults' | 'faultCount'>): string {
  const isByUser = faults.every((fault) => fault.isByUser);
  if (faultCount > faults.length) return 'Many faults were injected.';
  const groups = distinct(faults.map(({ verb }) => verb)).map((verb) => faults.filter((fault) => fault.verb === verb));
  const clauses = groups.flatMap((group) => clauseText(group, isByUser) ?? []);
  if (clauses.length === groups.length && clauses.length <= CLAUSES_MAX)
    return `${isByUser ? 'You ' : ''}${joinWithAnd(clauses)}.`.replace(
      /^(?:the|all) /,
      (word) => word.charAt(0).toUpperCase() + word.slice(1),
    );
  const count = distinct(faults.map(({ at, verb }) => `${at} ${verb}`)).length;
  if (count > 1) return isByUser ? `You injected ${count} faults.` : `${count} faults were injected.`;
  return `${isByUser ? 'You injected a fault' : 'A fault was injected'}: ${listText(distinct(faults.map(({ text }) => text)), 'change')}.`;
}

function clauseText(group: readonly FaultAction[], isByUser: boolean): string | null {
  const verb = group[0]?.verb;
  const wording = verb && WORDINGS[verb];
  const subject = verb === 'network' ? (['all links', true] as const) : (describeLinks(group) ?? describeTargets(group, wording?.part));
  if (wording === undefined || subject === null) return null;
  const { active, passive = active } = wording;
  const [text, isPlural] = subject;
  // A later setting of the same thing replaces the earlier one.
  const latest = new Map(group.map(({ targets, links, setting }) => [[targets, links].join(), setting]));
  const settings = distinct([...latest.values()]).filter((setting) => setting !== '');
  const detail = settings.length === 0 ? '' : ` (${settings.join('; ').replaceAll(/\d m?s\b/g, '$& delay')})`;
  return isByUser ? `${active} ${text}${detail}` : `${text} ${isPlural ? 'were' : 'was'} ${passive}${detail}`;
}

function describeTargets(group: readonly FaultAction[], part: string | undefined): Subject | null {
  const names = distinct(group.flatMap(({ targets }) => targets));
  if (names.length === 0) return null;
  const who = listText(names, 'machine');
  if (part === undefined) return [who, names.length > 1];
  return names.length > 1 ? [`the ${part}s of ${who}`, true] : [`${who}’s ${part}`, false];
}

function describeLinks(group: readonly FaultAction[]): Subject | null {
  const links = group.flatMap((fault) => fault.links);
  if (links.length === 0) return null;
  const sources = distinct(links.map(([from]) => from));
  const ends = distinct(links.map(([, to]) => to));
  const count = distinct(links.map((link) => link.toSorted().join())).length;
  if (sources.length === 1 || ends.length === 1)
    return [`the link${count > 1 ? 's' : ''} from ${listText(sources, 'machine')} to ${listText(ends, 'machine')}`, count > 1];
  return count === 1 ? [`the link between ${joinWithAnd(sources)}`, false] : [pluralize(count, 'link'), true];
}

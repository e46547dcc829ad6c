/** Finds the rule that explains a log entry. */

import { formatLogValue } from '../match-patterns.ts';
import { APPLICATION_RULES } from './applications.ts';
import { CLIENT_RULES } from './client.ts';
import { QUORUM_RULES } from './quorum.ts';
import { REQUEST_RULES } from './requests.ts';
import { RESOURCE_RULES } from './resources.ts';
import { ROUTINE_RULE } from './routine.ts';
import type { CaptureGroups, LogRule, Reach, RuleContext } from './rule.ts';
import { SECURITY_RULES } from './security.ts';
import { STARTUP_RULES } from './startup.ts';
import { STORAGE_RULES } from './storage.ts';

const SERVER_RULES = [...STARTUP_RULES, ...STORAGE_RULES, ...QUORUM_RULES, ...REQUEST_RULES];
const CLIENT_SIDE_RULES = [...APPLICATION_RULES, ...CLIENT_RULES];

/** The first match wins, so rules about an exception precede rules about the message that it follows. */
export const LOG_RULES: readonly LogRule[] = [
  ...RESOURCE_RULES,
  ROUTINE_RULE,
  ...SECURITY_RULES,
  ...SERVER_RULES,
  ...CLIENT_SIDE_RULES,
];
const INFO_RULES = LOG_RULES.filter(({ isInfo }) => isInfo === true);
/** Rejects most INFO lines with a single search. */
const ANY_INFO = new RegExp(INFO_RULES.map(({ when }) => when.source.replaceAll(/\(\?<\w+>/g, '(?:')).join('|'));

export interface RuleMatch {
  readonly rule: LogRule;
  readonly groups: CaptureGroups;
  readonly reach: Reach;
}

export interface RuleInput {
  readonly level: string;
  readonly message: string;
  readonly context: string;
  readonly exceptions: readonly string[];
  readonly frames: readonly string[];
}

/** Longest part of a line that the rules see. It bounds the time that their expressions can take. */
const MATCHED_LENGTH_MAX = 1000;

export function isBelowWarnLevel(level: string): boolean {
  return level === 'INFO' || level === 'DEBUG' || level === 'TRACE';
}

export function findMatchingRule(
  { level, message, context, exceptions, frames }: RuleInput,
  situation: RuleContext,
): RuleMatch | null {
  const isPlain = isBelowWarnLevel(level) && exceptions.length === 0 && frames.length === 0;
  if (isPlain && !ANY_INFO.test(message.slice(0, MATCHED_LENGTH_MAX))) return null;

  const lines = [
    message,
    ...(exceptions.length > 4 ? [...exceptions.slice(0, 1), ...exceptions.slice(-3)] : exceptions),
  ];

  const text = lines.map((line) => line.slice(0, MATCHED_LENGTH_MAX).replace(/ {2,}/g, ' ')).join('\n');
  const all = [text, context, ...frames].join('\n').slice(0, 10 * MATCHED_LENGTH_MAX);
  for (const rule of isPlain ? INFO_RULES : LOG_RULES) {
    const found = rule.when.exec(text);
    const also = found === null || rule.and === undefined ? found : rule.and.exec(all);
    if (found === null || also === null) continue;

    const groups = { ...rule.details?.exec(all)?.groups, ...also.groups, ...found.groups };
    if (rule.only?.(groups, situation) === false) continue;
    return { rule, groups: { ...groups, ...rule.derive?.(groups, situation) }, reach: reachOf(rule, all) };
  }

  return null;
}

const CONNECTION_RULES = new Set([...REQUEST_RULES, ...CLIENT_SIDE_RULES]);
/**
 * The same TLS and SASL errors occur with clients and between servers, so only the thread, logger, or stack tells them
 * apart.
 */
const SERVER_ITSELF = /Quorum(?:Cnx|Connection|Peer|Auth)|Learner|ServerMain|exiting abnormally/;

function reachOf(rule: LogRule, entry: string): Reach {
  if (rule.reach !== undefined) return rule.reach;
  if (SECURITY_RULES.includes(rule)) return SERVER_ITSELF.test(entry) ? 'server' : 'connection';
  return CONNECTION_RULES.has(rule) ? 'connection' : 'server';
}

/** Words of Java or the operating system, which any program may log. */
const ANY_PROGRAM =
  /Exception\b|KeeperErrorCode|Connection re|timed out$|No route|Broken pipe|forcibly closed|Address (?:already|not)/;

/** Whose log a recognized message comes from; null if it could be anyone's. */
export function writerOf({ rule }: RuleMatch, message: string): 'server' | 'client' | null {
  if (APPLICATION_RULES.includes(rule)) return 'client';
  const words = rule.when.exec(message.slice(0, MATCHED_LENGTH_MAX))?.[0];
  if (words === undefined || ANY_PROGRAM.test(words)) return null;
  return SERVER_RULES.includes(rule) ? 'server' : CLIENT_RULES.includes(rule) ? 'client' : null;
}

/** Fills in one of a rule's texts. */
export function fillTemplate(text: string, groups: CaptureGroups, who: string): string {
  const values: CaptureGroups = { ...groups, who };
  const isKnown = (part: string): boolean =>
    [...part.matchAll(/\{(\w+)\}/g)].every(([, name = '']) => (values[name] ?? '') !== '');
  const subject = text.startsWith('{who}') && who.startsWith('the ') ? text.replace('{who}', `T${who.slice(1)}`) : text;
  return subject
    .replace(/\[\[(.*?)\]\]/g, (_, part: string) => (isKnown(part) ? part : ''))
    .replace(/\{(\w+)\}/g, (_, name: string) => formatLogValue(name, values[name] ?? ''));
}

const EMPTY_CONTEXT: RuleContext = {
  isClient: false,
  isSyncing: false,
  isProbe: false,
  timeoutMs: null,
  syncLimitMs: null,
  isServer: false,
  isMember: false,
  isStandalone: false,
  release: null,
  isRefusedByAll: false,
};

/** Explains a single message without its log, for search; null if no rule knows it. */
export function explainLogMessage(message: string): { readonly title: string; readonly advice: string } | null {
  const match = findMatchingRule({ level: '', message, context: '', exceptions: [], frames: [] }, EMPTY_CONTEXT);
  if (match === null || match.rule.title === '') return null;

  const { rule, groups } = match;
  const who = CLIENT_SIDE_RULES.includes(rule) ? 'the client' : 'the server';
  return {
    title: fillTemplate(rule.title, groups, who),
    advice: fillTemplate([rule.why ?? '', ...(rule.steps ?? [])].join(' ').trim(), groups, who),
  };
}

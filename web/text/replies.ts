/** What a lesson's client has asked and heard. */
import type { ClientUpdate, LessonClient, SessionOwner } from '../../src/view/lesson/client-activity.ts';
import type { OngoingFault } from '../../src/view/record/lane-history.ts';
import { sequentialName } from './application-picture.ts';
import { CLIENT_TEXT, personName, SERVER_TEXT } from './robots.ts';

export interface Reply {
  readonly kind: ClientUpdate['kind'] | 'watching' | 'waiting' | 'state';
  readonly heading: string;
  readonly answer: string;
  /** What a notification is about. */
  readonly path?: string;
}

export const CLIENTS_TEXT = {
  replies: (name: string) => `${name}’s replies`,
  earlier: (count: number) => `+${count} earlier`,
  list: (replies: readonly Reply[]) => replies.map(({ heading, answer }) => `${heading} → ${answer}`).join('\n'),
  session: (number: number) => `session ${number}`,
  heartbeats: 'sends heartbeats',
  version: (version: number) => `(version ${version})`,
  ephemeral: 'ephemeral',
  goneWithSession: 'its session ended',
  hiddenTree: 'The znodes are hidden in this step.',
  withheldTree: 'The znodes are hidden until you answer.',
} as const;

/** Returns a reply with the `details` that the step draws. One that leaves a watch is no failure, even if it's NONODE. */
export function describeReply(update: ClientUpdate, details: readonly string[]): Reply {
  const { kind, request, text, watched, created, version, stat, latencyUs } = update;
  if (kind === 'notified') return { kind, heading: CLIENT_TEXT.notified(request), answer: text, path: request };
  if (kind === 'rewatch') return { kind, heading: CLIENT_TEXT.rewatch, answer: CLIENT_TEXT.lastZxid(text) };

  const success = version === undefined ? CLIENT_TEXT.ok : 'exists';
  const outcome = {
    ok: created === undefined ? success : `✓ created ${created}`,
    read: text || SERVER_TEXT.noData,
    listed: `[${text}]`,
    error: watched === undefined ? CLIENT_TEXT.error(text) : text,
  }[kind];

  const parts = [
    outcome,
    details.includes('versions') && version !== undefined ? ` ${CLIENTS_TEXT.version(version)}` : '',
    details.includes('czxid') && stat !== undefined ? `, czxid ${stat.czxid}` : '',
    details.includes('ephemeralOwner') ? describeOwner(stat?.owner ?? null) : '',
    details.includes('latency') && latencyUs !== undefined ? CLIENT_TEXT.took(latencyUs) : '',
    watched === undefined ? '' : ', and the watch is set',
  ];

  return { kind: watched === undefined ? kind : 'watching', heading: request, answer: parts.join('') };
}

function describeOwner(owner: SessionOwner | null): string {
  return owner === null ? '' : `, owned by ${personName(owner.client)}’s ${CLIENTS_TEXT.session(owner.number)}`;
}

export function joinNotifications(notifications: readonly Reply[]): Reply {
  const heading = notifications.map(({ answer, path }) => `${answer} ${path}`).join('\n');
  return shortenNames({ kind: 'notified', heading, answer: `${notifications.length} notifications` });
}

/** Returns its unanswered requests, and what its library says about a broken connection. */
export function describePending({ waiting, state }: LessonClient): Reply[] {
  const requests = waiting.map((heading): Reply => ({ kind: 'waiting', heading, answer: CLIENT_TEXT.waiting }));
  if (state !== 'disconnected' && state !== 'expired') return requests;
  return [
    ...requests,
    { kind: 'state', heading: 'The client library reports', answer: state === 'expired' ? 'Expired' : 'Disconnected' },
  ];
}

/** Writes sequential znodes as the picture's rows do. */
export function shortenNames(reply: Reply): Reply {
  const { kind, heading, answer } = reply;
  const shorten = (text: string): string =>
    text.replaceAll(/([\w-]*?)(\d{10})\b/g, (_, prefix: string, digits: string) =>
      sequentialName(prefix, Number(digits)),
    );
  // A request's value may have ten digits too.
  return {
    ...reply,
    heading: heading.replaceAll(/\/\S+/g, shorten),
    answer: kind === 'read' ? answer : shorten(answer),
  };
}

/** Names a step's faults on one line. Servers that have the same fault share an entry. */
export function describeFaults(faults: readonly OngoingFault[], ongoing: readonly OngoingFault[]): string {
  const entries = new Map<string, { title: string; subjects: Set<string>; ending: string }>();
  for (const { title, detail, node } of faults) {
    const isOnServer = node !== null && node >= 0;
    const subject = isOnServer ? detail.replace(/,.*/, '') : detail;
    const isOngoing = ongoing.some((each) => each.title === title && each.detail === detail);
    const ending = detail.slice(subject.length) + (isOngoing ? '' : ' (now over)');

    const key = `${title} ${isOnServer ? ending : detail}`;
    const entry = entries.get(key) ?? { title, subjects: new Set<string>(), ending };
    entry.subjects.add(subject);
    entries.set(key, entry);
  }
  return [...entries.values()]
    .map(({ title, subjects, ending }) => `${title}: ${[...subjects].join(', ')}${ending}`)
    .join(' · ');
}

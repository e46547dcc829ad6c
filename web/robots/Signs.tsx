/** What the lessons draw on servers and clients: a znode, a count toward a quorum, and a request with its answer. */
import type { ReactElement, ReactNode } from 'react';
import type { AckCount } from '../../src/view/lesson/milestones.ts';
import type { ZnodeCopy } from '../../src/view/lesson/server-data.ts';
import { Icon } from '../browser/icons.tsx';
import { SERVER_TEXT, type NameStyle } from '../text/robots.ts';
import { ValueCard } from './ValueCard.tsx';
import './signs.css';

interface ZnodeProps {
  readonly znode: ZnodeCopy;
  readonly isRunning: boolean;
  readonly nameOf: NameStyle;
}

export function ZnodeCard({ znode, isRunning, nameOf }: ZnodeProps): ReactElement {
  const { path, value, isStale, isUncommitted, watchers } = znode;
  const look = value === null ? 'missing' : isStale ? 'stale' : 'committed';
  const remark = describeCopy(znode, isRunning, nameOf);
  return (
    <ValueCard
      look={isUncommitted ? 'uncommitted' : look}
      text={value === null ? SERVER_TEXT.missing : value || SERVER_TEXT.noData}
    >
      <b>{path}</b>
      {remark !== null && <span>{remark}</span>}
      <WatchSign watchers={watchers.map(nameOf)} />
    </ValueCard>
  );
}

function describeCopy(
  { value, isStale, isUncommitted, owner }: ZnodeCopy,
  isRunning: boolean,
  nameOf: NameStyle,
): string | null {
  if (isUncommitted) return SERVER_TEXT.uncommitted;
  if (isStale && isRunning) return SERVER_TEXT.stale;
  if (owner !== null) return SERVER_TEXT.owner(owner, nameOf);
  return value === null || isRunning ? null : SERVER_TEXT.onDisk;
}

interface WatchProps {
  readonly watchers: readonly string[];
}

export function WatchSign({ watchers }: WatchProps): ReactElement | null {
  if (watchers.length === 0) return null;
  return (
    <span className="robot-watch">
      <Icon name="eye" />
      <span className="hidden">{SERVER_TEXT.watch} </span>
      {watchers.join(', ')}
    </span>
  );
}

export function AckSign({ acks, isStressed }: { readonly acks: AckCount; readonly isStressed: boolean }): ReactElement {
  const { zxid, from, needed, committedAt } = acks;
  return (
    <span className={isStressed ? 'robot-acks is-stressed' : 'robot-acks'}>
      <b>{SERVER_TEXT.acks(from.length, needed)}</b>
      <small>
        {SERVER_TEXT.acksFor(zxid, from)}
        {committedAt !== null && ' ✓'}
      </small>
    </span>
  );
}

interface BubbleProps {
  readonly kind: string;
  /** The request, in small print above its answer. */
  readonly heading: string;
  readonly children: ReactNode;
}

export function ClientBubble({ kind, heading, children }: BubbleProps): ReactElement {
  return (
    <span className="client-news" data-kind={kind}>
      <small>{heading}</small> <b>{children}</b>
    </span>
  );
}

/** What rests in a link's slot: a message, which is black, or the sign of a fault, which is outlined. */
import type { CSSProperties, ReactElement } from 'react';
import type { MessageViewModel } from '../../../../src/view/stage/messages.ts';
import { Icon } from '../../../browser/icons.tsx';
import type { Box } from '../../../robots/geometry.ts';
import { messageTitle } from '../../../text/ensemble.ts';
import { messageMeaning, messageSymbol, type Wording } from '../../../text/link-labels.ts';
import { linkTitle } from '../../../text/network.ts';
import { nodeName } from '../lookups.ts';
import { classNames, Pressable, type SceneView } from './context.tsx';
import type { LinkLabel, MessageStack } from './link-labels.ts';
import type { LinkSign } from './link-signs.ts';
import { isMessageSelected, isWaiting } from './messages-in-flight.ts';

interface Props {
  readonly label: LinkLabel;
  readonly view: SceneView;
}

/** The stylesheet centers a button on its box, because a touch target may be larger than what's drawn. */
export function centeredStyle({ x, y, width, height }: Box): CSSProperties & Record<`--${string}`, string> {
  return { left: Math.round(x), top: Math.round(y), '--width': `${width}px`, '--height': `${height}px` };
}

export function describeMessage(message: MessageViewModel, { stage }: SceneView): string {
  const named = message.sync === undefined ? message : { ...message, title: messageMeaning(message) };
  return messageTitle(named, nodeName(stage, message.from), nodeName(stage, message.to));
}

export function MessageLabel({
  label,
  view,
  stack,
  time,
}: Props & { readonly stack: MessageStack; readonly time: number }): ReactElement {
  const { top, below } = stack;
  const { selection } = view;
  const isSelected =
    isMessageSelected(top, selection) || (selection?.kind === 'zxid' && selection.zxid === top.zxid && !top.isFollowed);
  return (
    <Pressable
      subject={{ message: top.key }}
      label={describeMessage(top, view)}
      className={classNames(
        'scene-message',
        label.wording === null && 'is-dot',
        below.length > 0 && 'is-stack',
        isWaiting(top, time) && 'is-waiting',
        isSelected && 'is-chosen',
      )}
      style={centeredStyle(label.box)}
    >
      <Pointer label={label} />
      <span>{label.wording === null ? messageSymbol(top) : <Rows {...label.wording} />}</span>
    </Pressable>
  );
}

function Rows({ title, detail, cargo, footer }: Wording): ReactElement {
  return (
    <>
      <b>{title}</b>{' '}
      <span className="scene-cargo">
        {detail}{' '}
        {cargo?.map(({ zxid, value }) => (
          <span key={zxid}>
            <b>{zxid}</b> {value !== '' && <i>{value}</i>}{' '}
          </span>
        ))}
      </span>
      {footer !== undefined && <small>{footer}</small>}
    </>
  );
}

export function SignLabel({ label, view: { stage }, sign }: Props & { readonly sign: LinkSign }): ReactElement {
  const { from, to, icon, name, isOneWay } = sign;
  return (
    <Pressable
      subject={{ a: Math.min(from, to), b: Math.max(from, to) }}
      label={`${name}, ${linkTitle(nodeName(stage, from), nodeName(stage, to))}`}
      className={`scene-sign is-${icon}`}
      style={centeredStyle(label.box)}
      tabIndex={-1}
    >
      {isOneWay && <Pointer label={label} />}
      <span>{label.wording?.title ?? <Icon name={icon} size={12} />}</span>
    </Pressable>
  );
}

function Pointer({ label: { box, slot, tip } }: Pick<Props, 'label'>): ReactElement {
  return <i style={{ translate: `${tip.x - box.x}px ${tip.y - box.y}px`, rotate: `${slot.angle}deg` }} />;
}

/**
 * A server drawn as a robot. Its head shows whether it's running and leading, and `children` go on its body. It's sized
 * in em.
 */
import type { ComponentProps, ReactElement, ReactNode } from 'react';
import type { Point } from './geometry.ts';

interface Props {
  readonly name: string;
  /** Follows the name, below the body. */
  readonly caption: string;
  readonly power: 'on' | 'down' | 'off';
  readonly isLeader: boolean;
  /** Gives it a hollow crown. */
  readonly isProspective?: boolean;
  /** The middle of its top edge. */
  readonly at: Point;
  /** Without it, its stylesheet decides. */
  readonly width?: number;
  readonly looksAt?: Point | undefined;
  readonly className?: string;
  /** Something that it holds up beside its head. */
  readonly sign?: ReactNode;
  readonly remarks?: readonly string[];
  /** Makes the whole robot a button. */
  readonly button?: ComponentProps<'button'> | undefined;
  readonly children: ReactNode;
}

export function RobotFigure(props: Props): ReactElement {
  const {
    name,
    caption,
    power,
    isLeader,
    at,
    width,
    looksAt = at,
    className = '',
    sign = null,
    remarks = [],
    button,
    children,
  } = props;

  const dx = looksAt.x - at.x;
  const dy = looksAt.y - at.y;
  const far = Math.hypot(dx, dy) || 1;
  const gaze = power === 'on' ? `${(dx / far) * 0.4}em ${(dy / far) * 0.3}em` : '0';
  return (
    <div
      className={`robot ${className}`}
      data-name={name}
      data-power={power}
      style={{ left: at.x - (width ?? 0) / 2, top: at.y, width }}
    >
      <RobotHead isLeader={isLeader} isProspective={props.isProspective === true} gaze={gaze} />
      {sign !== null && <div className="robot-sign">{sign}</div>}
      <div className="robot-body">{children}</div>
      <p className="robot-caption">
        <b>{name}</b> {caption}
      </p>
      {remarks.map((remark) => (
        <p key={remark} className="robot-remark">
          {remark}
        </p>
      ))}
      {button !== undefined && <button type="button" {...button} className="figure-button" />}
    </div>
  );
}

interface HeadProps {
  readonly isLeader: boolean;
  readonly isProspective: boolean;
  /** How far its eyes are moved, as a CSS `translate`. */
  readonly gaze?: string;
}

export function RobotHead({ isLeader, isProspective, gaze }: HeadProps): ReactElement {
  return (
    <div className={isLeader ? 'robot-head crowned' : isProspective ? 'robot-head prospective' : 'robot-head'}>
      <svg viewBox="0 0 36 22" aria-hidden="true">
        <path d="M3 21L0 4l10 7L18 0l8 11 10-7-3 17z" />
      </svg>
      <i style={{ translate: gaze }} />
      <i style={{ translate: gaze }} />
    </div>
  );
}

/** What every part of a scene needs, and the element that makes a part clickable. */
import { createContext, use, type CSSProperties, type ReactElement, type ReactNode } from 'react';
import type { Selection } from '../../../../src/view/inspector/selection.ts';
import type { StageViewModel } from '../../../../src/view/stage/stage.ts';
import type { ViolationMark } from '../../../../src/explain/steps/explanation.ts';
import type { MenuTarget } from '../../../store/state.ts';
import type { SceneLayout } from '../layout/layout.ts';

export interface SceneView {
  readonly stage: StageViewModel;
  readonly layout: SceneLayout;
  readonly selection: Selection | null;
  /** Nodes that are selected together for one action. */
  readonly marked: readonly number[];
  readonly marks: readonly ViolationMark[];
  /** Node at which the violation happened; -1 for none. */
  readonly culprit: number;
}

/**
 * The part of a view that cards need. It rarely changes, so a card is drawn again only when its own server or client
 * does.
 */
export interface CardView
  extends Omit<SceneView, 'stage'>, Pick<StageViewModel, 'faults' | 'islands' | 'sides' | 'sites'> {
  /** Whether the servers run different releases. */
  readonly isMixed: boolean;
  readonly zxidsOnAll: readonly string[];
  readonly serverNames: readonly string[];
}

export type PressHandler = (subject: MenuTarget, isShifted: boolean) => void;

/** Null in a static diagram, where nothing is clickable. */
export const PressContext = createContext<PressHandler | null>(null);

/** Ends the partition. Null where the user can't. */
export const HealContext = createContext<(() => void) | null>(null);

interface Props {
  readonly subject: MenuTarget;
  readonly label: string;
  readonly className: string;
  readonly style?: CSSProperties;
  readonly tabIndex?: number;
  readonly children?: ReactNode;
}

export function Pressable({ subject, label, children, tabIndex, ...rest }: Props): ReactElement {
  const onPress = use(PressContext);
  if (onPress === null) return <div {...rest}>{children}</div>;
  return (
    <button
      type="button"
      id={elementId(subject)}
      data-nodes={'node' in subject ? subject.node : 'clients' in subject ? subject.clients.join() : undefined}
      data-message={'message' in subject ? subject.message : undefined}
      aria-label={label}
      aria-haspopup={'a' in subject ? 'dialog' : 'menu'}
      title={label}
      tabIndex={tabIndex}
      onClick={(event) => onPress(subject, event.shiftKey)}
      {...rest}
    >
      {children}
    </button>
  );
}

/** The ID of a subject's button. Links and messages have none. */
export function elementId(subject: MenuTarget): string | undefined {
  if ('node' in subject) return `node-${subject.node}`;
  if ('site' in subject) return `site-${subject.site}`;
  return 'clients' in subject ? `clients-${subject.clients[0]}` : undefined;
}

export function classNames(...names: readonly (string | false)[]): string {
  return names.filter((name) => name !== false).join(' ');
}

/** Scaling a scene down mustn't shrink its touch targets. */
export function scaleStyle(scale: number): Record<string, string | number> {
  return { scale, '--scene-touch-target': `${Math.ceil(24 / scale)}px` };
}

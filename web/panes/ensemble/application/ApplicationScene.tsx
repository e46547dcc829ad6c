/**
 * Draws an application beside its znodes. Like the ensemble's scene, it reads only its props and fills its positioned
 * ancestor.
 */
import { useRef, type ReactElement, type ReactNode } from 'react';
import type { ViolationMark } from '../../../../src/explain/steps/explanation.ts';
import type { ApplicationCard } from '../../../../src/view/application/picture/cards.ts';
import type { ApplicationStage } from '../../../../src/view/application/stage.ts';
import type { StageViewModel } from '../../../../src/view/stage/stage.ts';
import { useSize } from '../../../browser/use-size.ts';
import { classNames, PressContext, scaleStyle, type PressHandler } from '../scene/context.tsx';
import type { AnimationClock } from '../scene/Traffic.tsx';
import { Calls } from './Calls.tsx';
import { layOutApplication, type ApplicationLayout } from './layout.ts';
import { ProcessCard, type CardExtras } from './ProcessCard.tsx';
import { boxAt, findPlaces } from './routes.ts';
import { Ties } from './Ties.tsx';
import { ZnodeRows, type RowLabeler } from './ZnodeRows.tsx';
import { ZooKeeperPanel } from './ZooKeeperPanel.tsx';
import '../scene/scene.css';
import './application.css';
import './lines.css';

interface Props {
  readonly stage: StageViewModel;
  readonly application: ApplicationStage;
  readonly time: number | AnimationClock;
  readonly marks: readonly ViolationMark[];
  readonly selected?: readonly number[];
  readonly selectedPath?: string | null;
  readonly hasPulses?: boolean;
  readonly onPress?: PressHandler;
  readonly onPressZnode?: ((path: string) => void) | undefined;
}

const NONE = [] as const;

export function ApplicationScene(props: Props): ReactElement {
  const root = useRef<HTMLDivElement>(null);
  const frame = useSize(root);
  const { cards, znodes } = props.application;
  const near = cards.filter(({ isNear }) => isNear).length;
  const counts = { far: cards.length - near, near, znodes: znodes.length, servers: props.stage.servers.length };
  return (
    <div ref={root} className="scene-frame">
      {frame.width > 0 && frame.height > 0 && (
        <ApplicationPicture {...props} layout={layOutApplication(counts, frame)} />
      )}
    </div>
  );
}

interface PictureProps extends Props {
  readonly layout: ApplicationLayout;
  readonly extrasOf?: (card: ApplicationCard) => CardExtras;
  readonly labelRow?: RowLabeler;
  readonly children?: ReactNode;
}

/** A lesson brings its own layout, and draws its `children` in it. */
export function ApplicationPicture({ layout, extrasOf, labelRow, children, ...props }: PictureProps): ReactElement {
  const {
    stage,
    application,
    time,
    marks,
    selected = NONE,
    selectedPath = null,
    hasPulses = false,
    onPress,
    onPressZnode,
  } = props;

  const { cards, znodes, ties, pulses, calls, service } = application;
  const places = findPlaces(application, layout);
  const style = { width: layout.width, height: layout.height, ...scaleStyle(layout.scale) };
  return (
    <div className={classNames('scene app-scene', layout.isSlim && 'is-slim')} style={style}>
      <PressContext value={onPress ?? null}>
        <Calls calls={calls} cards={cards} places={places} hasPulses={hasPulses} />
        {cards.map((card) => (
          <ProcessCard
            key={card.key}
            card={card}
            {...extrasOf?.(card)}
            ties={ties.filter((tie) => tie.card === card.key)}
            box={boxAt(places.cards, card.key)}
            time={time}
            marks={marks}
            isSelected={card.nodes.some((node) => selected.includes(node))}
          />
        ))}
        <ZooKeeperPanel stage={stage} service={service} layout={layout} selected={selected} />
        <ZnodeRows
          znodes={znodes}
          places={places}
          marks={marks}
          selectedPath={selectedPath}
          onPress={onPressZnode}
          labelRow={labelRow}
        />
        <Ties ties={ties} pulses={hasPulses ? pulses : NONE} places={places} time={time} />
      </PressContext>
      {children}
    </div>
  );
}

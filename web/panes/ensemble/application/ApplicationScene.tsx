/** Draws an application above a small ZooKeeper. Like the ensemble's scene, it reads only its props and fills its positioned ancestor. */
import { useRef, type ReactElement } from 'react';
import type { ViolationMark } from '../../../../src/explain/steps/explanation.ts';
import type { ApplicationStage } from '../../../../src/view/application/stage.ts';
import type { StageViewModel } from '../../../../src/view/stage/stage.ts';
import { useSize } from '../../../browser/use-size.ts';
import { boxStyle } from '../../../robots/geometry.ts';
import { APPLICATION_TEXT, STATUS_TEXT } from '../../../text/application.ts';
import { roleName } from '../../../text/ensemble.ts';
import { isStopped } from '../lookups.ts';
import { classNames, Pressable, PressContext, scaleStyle, type PressHandler } from '../scene/context.tsx';
import { RobotHead } from '../scene/ServerCard.tsx';
import type { AnimationClock } from '../scene/Traffic.tsx';
import { Calls } from './Calls.tsx';
import { layOutApplication, type ApplicationLayout } from './layout.ts';
import { ProcessCard } from './ProcessCard.tsx';
import '../scene/scene.css';
import '../scene/live.css';
import './application.css';

interface Props {
  readonly stage: StageViewModel;
  readonly application: ApplicationStage;
  readonly time: number | AnimationClock;
  readonly marks: readonly ViolationMark[];
  readonly selected?: readonly number[];
  readonly hasPulses?: boolean;
  readonly onPress?: PressHandler;
}

const NONE = [] as const;

export function ApplicationScene({ stage, application, time, marks, selected = NONE, hasPulses = false, onPress }: Props): ReactElement {
  const root = useRef<HTMLDivElement>(null);
  const frame = useSize(root);
  if (frame.width === 0 || frame.height === 0) return <div ref={root} className="scene-frame" />;
  const layout = layOutApplication(
    application.rows.map((row) => row.length),
    stage.servers.length,
    frame,
  );
  const boxes = layout.rows.flat();
  const placed = application.rows.flat().flatMap((card, i) => (boxes[i] === undefined ? [] : { card, box: boxes[i] }));
  return (
    <div ref={root} className="scene-frame">
      <div className="scene app-scene" style={{ width: layout.width, height: layout.height, ...scaleStyle(layout.scale) }}>
        <PressContext value={onPress ?? null}>
          <Calls calls={application.calls} placed={placed} layout={layout} hasPulses={hasPulses} />
          {placed.map(({ card, box }) => (
            <ProcessCard
              key={card.names[0]}
              card={card}
              box={box}
              time={time}
              marks={marks}
              isSelected={card.nodes.some((node) => selected.includes(node))}
            />
          ))}
          <Servers stage={stage} layout={layout} selected={selected} />
        </PressContext>
      </div>
    </div>
  );
}

/** Narrower servers show only their names. */
const STATE_WIDTH_MIN = 78;

function Servers({
  stage,
  layout,
  selected,
}: Required<Pick<Props, 'stage' | 'selected'>> & { readonly layout: ApplicationLayout }): ReactElement {
  const { servers, islands, sides } = stage;
  return (
    <>
      <b className="app-band" style={boxStyle(layout.band)}>
        {APPLICATION_TEXT.zooKeeper}
      </b>
      {layout.servers.map((box, i) => {
        const server = servers[i];
        if (server === undefined) return null;
        const { node, name, role, paused } = server;
        const side = islands.findIndex((island) => island.includes(node));
        const isCutOff =
          !isStopped(server) && sides[side]?.hasQuorum === false && servers.some((other) => islands[side]?.includes(other.node) === false);
        const state = paused ? STATUS_TEXT.paused : isCutOff ? STATUS_TEXT['cut-off'] : roleName(server);
        return (
          <Pressable
            key={node}
            subject={{ node }}
            label={`${name} ${state}`}
            className={classNames(
              'app-server',
              `is-${role}`,
              !layout.isRoomy && 'is-bare',
              (paused || isCutOff || isStopped(server)) && 'is-away',
              selected.includes(node) && 'is-chosen',
            )}
            style={boxStyle(box)}
          >
            {layout.isRoomy && <RobotHead server={server} />}
            <span>
              <b>{name}</b> {box.width >= STATE_WIDTH_MIN && state}
            </span>
          </Pressable>
        );
      })}
    </>
  );
}

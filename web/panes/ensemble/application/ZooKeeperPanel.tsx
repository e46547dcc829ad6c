/** The panel that stands for ZooKeeper: its name, whether it works, and its servers. */
import type { ReactElement } from 'react';
import type { ServiceState } from '../../../../src/view/application/stage.ts';
import type { ServerViewModel } from '../../../../src/view/stage/nodes.ts';
import type { StageViewModel } from '../../../../src/view/stage/stage.ts';
import { boxStyle } from '../../../robots/geometry.ts';
import { PICTURE_TEXT, SERVICE_NOTICES } from '../../../text/application-picture.ts';
import { STATUS_TEXT } from '../../../text/application.ts';
import { roleName } from '../../../text/ensemble.ts';
import { firstToFit } from '../layout/text-fit.ts';
import { isStopped } from '../lookups.ts';
import { classNames, Pressable } from '../scene/context.tsx';
import { RobotHead } from '../scene/ServerCard.tsx';
import { leftOf, type ApplicationLayout } from './layout.ts';

interface Props {
  readonly stage: StageViewModel;
  readonly service: ServiceState;
  readonly layout: ApplicationLayout;
  readonly selected: readonly number[];
}

const SUBTITLE_WIDTH = 128;

export function ZooKeeperPanel({ stage, service, layout, selected }: Props): ReactElement {
  const { panel, heading, servers } = layout;
  const hasSubtitle = servers.every((box) => leftOf(box) >= leftOf(heading) + SUBTITLE_WIDTH);
  return (
    <>
      <div className="app-panel" data-service={service} style={boxStyle(panel)} />
      <div className={classNames('app-heading', hasSubtitle && 'is-roomy')} style={boxStyle(heading)}>
        <b>{PICTURE_TEXT.zooKeeper}</b> {hasSubtitle && <small>{PICTURE_TEXT.copies(servers.length)}</small>}
        {service !== 'working' && <strong>{firstToFit(SERVICE_NOTICES[service], heading.width)}</strong>}
      </div>
      {servers.map((box, i) => {
        const server = stage.servers[i];
        if (server === undefined) return null;

        const { node, name, role } = server;
        const trouble = findTrouble(stage, server);
        return (
          <Pressable
            key={node}
            subject={{ node }}
            label={`${name} ${trouble ?? roleName(server)}`}
            className={classNames(
              'app-server',
              `is-${role}`,
              trouble !== null && 'is-away',
              selected.includes(node) && 'is-chosen',
            )}
            style={boxStyle(box)}
          >
            <RobotHead server={server} />
            <b>{name}</b> {trouble !== null && <small>{trouble}</small>}
          </Pressable>
        );
      })}
    </>
  );
}

function findTrouble({ servers, islands, sides }: StageViewModel, server: ServerViewModel): string | null {
  if (isStopped(server)) return STATUS_TEXT.down;
  if (server.paused) return STATUS_TEXT.paused;

  const side = islands.findIndex((island) => island.includes(server.node));
  const isApart = servers.some((other) => islands[side]?.includes(other.node) === false);
  return isApart && sides[side]?.hasQuorum === false ? STATUS_TEXT['cut-off'] : null;
}

/** Draws a large ensemble as groups of servers that are alike, with one section for each side of a partition. */
import { Fragment, use, type ReactElement, type ReactNode } from 'react';
import type { ViolationMark } from '../../../../src/explain/steps/explanation.ts';
import { groupByKey } from '../../../../src/view/logs/collapse.ts';
import { orderSides } from '../../../../src/view/stage/side-order.ts';
import type { StageViewModel } from '../../../../src/view/stage/stage.ts';
import { votesToWinText } from '../../../text/election.ts';
import {
  clientLabel,
  clientStatus,
  GROUP_TEXT,
  moreClientsText,
  partitionSideCaption,
  serverLabel,
} from '../../../text/ensemble.ts';
import { classNames, Pressable, PressContext } from './context.tsx';
import { findHeadway, groupServers, type Headway } from './server-groups.ts';
import { Barrier } from './Sides.tsx';
import './grouped.css';

interface Props {
  readonly stage: StageViewModel;
  readonly selected: readonly number[];
  readonly marks: readonly ViolationMark[];
}

export function GroupedScene(props: Props): ReactElement {
  const { islands, sides, servers, clients, moreClients } = props.stage;
  const parts = orderSides(props.stage).map(({ side }) => ({ side: sides[side], nodes: islands[side] ?? [] }));
  if (parts.length === 0) parts.push({ side: undefined, nodes: [...servers, ...clients].map(({ node }) => node) });
  return (
    <div className="grouped-scene">
      {parts.map(({ side, nodes }, i) => (
        <Fragment key={nodes[0]}>
          {i > 0 && <Barrier isFirst={i === 1} />}
          <div
            className={classNames(
              'grouped-side',
              side !== undefined && (side.hasQuorum ? 'has-quorum' : 'has-no-quorum'),
            )}
          >
            {side !== undefined && <p>{partitionSideCaption(side).join(': ')}</p>}
            <Side {...props} nodes={nodes} />
          </div>
        </Fragment>
      ))}
      {moreClients > 0 && <p>{moreClientsText(moreClients)}</p>}
    </div>
  );
}

function Side({ stage, selected, marks, nodes }: Props & { readonly nodes: readonly number[] }): ReactElement {
  const isHere = ({ node }: { readonly node: number }): boolean => nodes.includes(node);
  const wrongAt = (node: number): string[] =>
    marks.flatMap((mark) => (mark.on === 'node' && mark.node === node ? [mark.label] : []));
  const chip = (node: number, name: string, label: string): ReactElement => (
    <Pressable
      key={node}
      subject={{ node }}
      label={label}
      className={classNames(
        'grouped-chip',
        selected.includes(node) && 'is-chosen',
        wrongAt(node).length > 0 && 'is-wrong',
      )}
    >
      {name}
    </Pressable>
  );

  const here = stage.servers.filter(isHere);
  const headway = findHeadway(stage, here);
  return (
    <>
      {headway !== null && <HeadwayBar {...headway} />}
      {groupServers(stage, here).map(({ traits, servers }) => (
        <Group
          key={traits.join()}
          kind={servers[0]?.isUnstarted === true ? 'starting' : (servers[0]?.role ?? '')}
          traits={traits}
          count={servers.length}
        >
          {servers.map((server) => chip(server.node, server.name, serverLabel(server, wrongAt(server.node))))}
        </Group>
      ))}
      {groupByKey(stage.clients.filter(isHere), connectionState).map((clients) => (
        <Group
          key={connectionState(clients[0])}
          kind="client"
          traits={[GROUP_TEXT.client, connectionState(clients[0])]}
          count={clients.length}
        >
          {clients.map((client) => chip(client.node, client.name, clientLabel(client, wrongAt(client.node))))}
        </Group>
      ))}
    </>
  );
}

function HeadwayBar({ text, count, total, needed }: Headway): ReactElement {
  return (
    <div className="grouped-headway">
      <b>{text}</b>
      <span className="grouped-bar" aria-hidden="true">
        <i style={{ width: `${(100 * count) / total}%` }} />
        {needed !== null && <i className="is-quorum" style={{ width: `${(100 * needed) / total}%` }} />}
      </span>
      {needed !== null && votesToWinText(needed)}
    </div>
  );
}

/** Leaves out pending requests, which would regroup the clients with every write. */
const connectionState = (client: StageViewModel['clients'][number]): string => clientStatus({ ...client, pending: 0 });

interface GroupProps {
  readonly kind: string;
  readonly traits: readonly string[];
  readonly count: number;
  readonly children: ReactNode;
}

function Group({ kind, traits: [role = '', ...details], count, children }: GroupProps): ReactElement {
  const isLive = use(PressContext) !== null;
  return (
    <div className={`grouped-group is-${kind}`}>
      <span className="grouped-title">
        <b>{GROUP_TEXT.title(role, count)}</b> {details.join(', ')}
      </span>
      {(isLive || count <= NAMED_IN_DIAGRAM_MAX) && children}
    </div>
  );
}

/** A static diagram can't scroll, so it only counts a large group. */
const NAMED_IN_DIAGRAM_MAX = 8;

/** One side's servers at one moment. Each row of the table is drawn as a wide robot. */
import type { ReactElement } from 'react';
import { Icon } from '../../browser/icons.tsx';
import { RobotHead } from '../../robots/Robot.tsx';
import { describeRole, RAFT_TEXT } from '../../text/raft.ts';
import type { Frame, LogEntry, ServerState, Side } from './recording.ts';

export function ServerTable({ side, frame }: { readonly side: Side; readonly frame: Frame }): ReactElement {
  const { name, about, epoch, key } = RAFT_TEXT[side];

  return (
    <>
      <table className="raft-servers">
        <caption>
          <b>{name}</b> <span className="raft-long">{about}</span>
        </caption>
        <thead className="hidden">
          <tr>
            <th scope="col">{RAFT_TEXT.server}</th>
            <th scope="col">{epoch}</th>
            <th scope="col">{RAFT_TEXT.log}</th>
          </tr>
        </thead>
        <tbody>
          {frame.servers.map((server) => (
            <ServerRow key={server.name} side={side} server={server} />
          ))}
        </tbody>
      </table>
      <p className="raft-key">{key}</p>
    </>
  );
}

function ServerRow({ side, server }: { readonly side: Side; readonly server: ServerState }): ReactElement {
  const { name, role, peer, isPaused, epoch, log, isIsolated, cutFrom, read } = server;

  return (
    <tr data-role={role} data-paused={isPaused || undefined} data-isolated={isIsolated || undefined}>
      <th scope="row">
        <RobotHead isLeader={role === 'leader'} isProspective={role === 'elected'} />
        <span>
          <b>{name}</b> {isPaused ? RAFT_TEXT.paused : describeRole(role, peer)}
        </span>
      </th>
      <td className="raft-epoch">
        <span aria-hidden="true" className="raft-long">
          {RAFT_TEXT[side].epoch}
        </span>
        <span aria-hidden="true" className="raft-short">
          {RAFT_TEXT[side].shortEpoch}
        </span>{' '}
        <b>{epoch}</b>
      </td>
      <td className="raft-log">
        {log.map((entry) => (
          <Entry key={`${entry.tag} ${entry.value}`} entry={entry} />
        ))}
        <span className="raft-signs">
          {(isIsolated || cutFrom.length > 0) && (
            <span>
              <Icon name="cut" size={12} />{' '}
              <span className="raft-long">{isIsolated ? RAFT_TEXT.isolated : RAFT_TEXT.cutFrom}</span>{' '}
              {cutFrom.join(', ')}
            </span>
          )}{' '}
          {read !== null && <b>{RAFT_TEXT.read(read.reply)}</b>}
        </span>
      </td>
    </tr>
  );
}

function Entry({ entry: { tag, value, fate } }: { readonly entry: LogEntry }): ReactElement {
  return (
    <span className="raft-entry" data-fate={fate} data-empty={value === null || undefined}>
      <small>{tag}</small> {value ?? <small className="raft-long">{RAFT_TEXT.empty}</small>}
      <span className="hidden">{` (${RAFT_TEXT.fates[fate]}), `}</span>
    </span>
  );
}

/** The three servers of a run of the rules: their epochs, their logs, and what they do. */
import type { ReactElement } from 'react';
import { zxidText } from '../../../src/base/zxid.ts';
import { isCommitted, NONE, transactionsOf, type Server, type Zab } from '../../../src/spec/state.ts';
import { ZAB_TEXT } from '../../text/zab.ts';

/** Whose names the page uses for messages and variables. */
export type Naming = 'zookeeper' | 'paper';

export function Servers({
  zab,
  actor,
  naming,
}: {
  readonly zab: Zab;
  readonly actor: string;
  readonly naming: Naming;
}): ReactElement {
  return (
    <table className="zab-servers">
      <thead>
        <tr>
          <th scope="col">{ZAB_TEXT.server}</th>
          {ZAB_TEXT.variables[naming].map((name) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {zab.servers.map((server, index) => (
          <tr key={server.name} aria-current={server.name === actor}>
            <th scope="row">
              {server.name}{' '}
              {rolesOf(zab, server, index).map((role) => (
                <small key={role}>{role}</small>
              ))}
            </th>
            <td>{server.acceptedEpoch}</td>
            <td>{server.currentEpoch}</td>
            <td>
              {transactionsOf(zab, server.history).map((zxid) => (
                <span key={zxid} className={isCommitted(zab, zxid) ? 'zab-txn zab-committed' : 'zab-txn'}>
                  {zxidText(zxid)}
                </span>
              ))}
            </td>
          </tr>
        ))}
      </tbody>
      <caption>{ZAB_TEXT.committed(transactionsOf(zab, lastCommit(zab)).map(zxidText))}</caption>
    </table>
  );
}

function lastCommit({ epochs }: Zab): number {
  return epochs.reduce((last, epoch) => Math.max(last, epoch?.committed ?? NONE), 0);
}

function rolesOf({ epochs }: Zab, { acceptedEpoch, isServing, applied }: Server, index: number): string[] {
  const led = epochs.findLastIndex((epoch) => epoch?.leader === index);
  return [
    ...(led === -1 ? [] : [ZAB_TEXT.leads(led, acceptedEpoch > led)]),
    ...(isServing ? [ZAB_TEXT.serves(zxidText(applied))] : []),
  ];
}

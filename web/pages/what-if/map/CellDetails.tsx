/** One cell of the map: its result under each leader, who votes for whom, its cause, and its cures. */
import { useEffect, type ReactElement } from 'react';
import { capitalize } from '../../../../src/base/english.ts';
import { describeCell, describeCureTime } from '../../../../src/experiment/outages/answer.ts';
import { defeatsMajority, type LeaderResult } from '../../../../src/experiment/outages/cells.ts';
import type { Cure } from '../../../../src/experiment/outages/cures.ts';
import { describeFaults, wholeSeconds } from '../../../../src/experiment/outages/labels.ts';
import { Button } from '../../../browser/ui/Button.tsx';
import { MAP_TEXT as TEXT } from '../../../text/outages.ts';
import { findCures, openMapRun, type DrawnMap } from './run-map.ts';
import { VotePicture } from './VotePicture.tsx';

interface Props {
  readonly text: string;
  readonly drawn: DrawnMap;
  readonly index: number;
}

export function CellDetails({ text, drawn: { map, cells, cureErrors }, index }: Props): ReactElement | null {
  const cell = cells[index];
  useEffect(() => cell && findCures(text, cell), [text, cell]);
  if (cell === undefined) return null;

  const { example, leaders, cures } = cell;
  const tried = leaders.filter(({ runs }) => runs > 0);
  return (
    <section className="outage-details" aria-label={TEXT.details}>
      <div className="outage-details-head">
        <h3>{describeFaults(map, cell.faults)}</h3>
        {example !== null && (
          <Button variant="primary" onPress={() => void openMapRun(map, example, cell.faultEvent)}>
            {TEXT.openRun}
          </Button>
        )}
      </div>
      {tried.length > 0 && (
        <p className="outage-leaders">
          <span className="muted">{TEXT.byLeader}</span>
          {tried.map((leader) => (
            <span key={leader.name} className="outage-mark" data-look={leader.down > 0 ? 'down' : 'up'}>
              {leader.name}: {describeLeader(leader)}
            </span>
          ))}
        </p>
      )}
      {cell.votes.length > 0 && <VotePicture map={map} cell={cell} />}
      <p className="outage-cause">{describeCell(map, cell)}</p>
      {defeatsMajority(cell) &&
        (cures === null ? (
          <output className="muted">{cureErrors[index] ?? TEXT.tryingCures}</output>
        ) : (
          <Cures cures={cures} />
        ))}
    </section>
  );
}

function describeLeader({ runs, down, outageUs }: LeaderResult): string {
  return down > 0 || outageUs === null ? TEXT.leaderDown(down, runs) : TEXT.seconds(wholeSeconds(outageUs));
}

function Cures({ cures }: { readonly cures: readonly Cure[] }): ReactElement {
  const worked = cures.filter(({ outagesUs }) => outagesUs.length > 0);
  const useless = cures.filter((cure) => !worked.includes(cure)).map(({ label }) => label);

  return (
    <table className="outage-cures">
      <thead>
        <tr>
          <th scope="col">{TEXT.cures}</th>
          <th scope="col">{TEXT.tries(Math.max(...cures.map(({ tries }) => tries)))}</th>
        </tr>
      </thead>
      <tbody>
        {worked.map((cure) => (
          <tr key={cure.label}>
            <th scope="row">{capitalize(cure.label)}</th>
            <td>{describeCureTime(cure)}</td>
          </tr>
        ))}
        {useless.length > 0 && (
          <tr className="muted">
            <td>{capitalize(useless.join(', '))}</td>
            <td>{TEXT.noHelp}</td>
          </tr>
        )}
      </tbody>
    </table>
  );
}

/** Captions on the stage: the tally of an election, and the clients that have no room. */
import type { ReactElement } from 'react';
import { ELECTION_TEXT, electionCaption, roundText, tallyLabel, votesToWinText } from '../../../text/election.ts';
import { moreClientsText } from '../../../text/ensemble.ts';
import { SHORT_STAGE_HEIGHT } from '../layout/layout.ts';
import { tallyVotes } from '../lookups.ts';
import { classNames, type SceneView } from './context.tsx';
import './captions.css';

export function SceneCaptions({ view }: { readonly view: SceneView }): ReactElement {
  const { stage, layout } = view;
  // Sites, sides, and a phone's detailed cards leave no room for a tally.
  const hasPanels = layout.panels.length + layout.sides.length > 0;
  const isCrowded = hasPanels || (layout.card.hasDetails === true && !layout.hasCorners);
  const round = isCrowded ? 0 : Math.max(0, ...stage.election.ballots.map((ballot) => ballot.round));
  const hasTitle = round > 0 && layout.hasCorners && !layout.isRing && layout.width > 600;
  const hidden = stage.moreClients + stage.clients.filter(({ node }) => !layout.boxes.has(node)).length;
  return (
    <div className={classNames('scene-captions', !layout.hasCorners && 'is-central', hasPanels && 'is-below')}>
      <div>
        {hasTitle && (
          <p>
            <b>{electionCaption(round)}</b> {ELECTION_TEXT.legend}
          </p>
        )}
        {hidden > 0 && <p>{moreClientsText(hidden)}</p>}
      </div>
      <div>{round > 0 && <Tally view={view} note={hasTitle ? votesToWinText(stage.quorum.needed) : roundText(round)} />}</div>
    </div>
  );
}

function Tally({ view: { stage, layout }, note }: { readonly view: SceneView; readonly note: string }): ReactElement {
  const { voters, needed, of } = stage.quorum;
  // With groups or weights, a count of servers says nothing about the quorum.
  const count = of === 'servers' ? voters : stage.servers.length;
  const rows = tallyVotes(stage).slice(0, layout.isRing || layout.width < 600 || layout.height < SHORT_STAGE_HEIGHT ? 1 : 3);
  return (
    <div className={classNames('scene-tally', count > 6 && 'is-dense')}>
      {rows.map(({ candidate, votes }, row) => (
        <div key={candidate} className={classNames(row === 0 && 'is-favorite')}>
          <span className="hidden">{tallyLabel(candidate, votes, count)}</span>
          <b aria-hidden="true">{candidate}</b>
          {Array.from({ length: count }, (_, i) => (
            <i key={i} className={classNames(i < votes && 'is-on', of === 'servers' && i === needed - 1 && 'is-quorum')} />
          ))}
        </div>
      ))}
      <span>{note}</span>
    </div>
  );
}

/** The Now tab follows the run: the list of steps, below the details of an election that's under way or a result card. */
import type { ReactElement } from 'react';
import type { State } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';
import { leadsEpochText } from '../../text/election.ts';
import { NOW_TEXT } from '../../text/now.ts';
import { ConsolePrompt } from '../console/Prompt.tsx';
import { ResultCards } from '../result/ResultCards.tsx';
import { DemonstrationMenu } from './Demonstrations.tsx';
import { shownPhase, showsCard } from './contents.ts';
import { StepDetails } from './StepDetails.tsx';
import { StepList } from './StepList.tsx';
import '../election/election.css';
import './now.css';

export function NowPane(): ReactElement {
  const phase = useStore(shownPhase);
  const hasCard = useStore(showsCard);
  return (
    <div className="now">
      {phase !== null && <StepDetails step={phase} />}
      {phase === null && !hasCard && <Leadership />}
      {phase === null && <ResultCards shows="all" />}
      <StepList isBrief={hasCard} />
      <ConsolePrompt canChooseClient />
    </div>
  );
}

function leadershipText({ stage: { servers, islands, sides } }: State): string {
  const hasQuorum = (node: number): boolean => sides[islands.findIndex((island) => island.includes(node))]?.hasQuorum === true;
  const leaders = servers.filter(({ role, serving, paused, node }) => role === 'leading' && serving && !paused && hasQuorum(node));
  const [leader] = leaders.toSorted((a, b) => b.epoch - a.epoch);
  return leader === undefined ? NOW_TEXT.noLeader : leadsEpochText(leader.name, leader.epoch);
}

function Leadership(): ReactElement {
  return (
    <div className="election election-block now-head now-leader">
      <h3 className="election-title">{useStore(leadershipText)}</h3>
      <DemonstrationMenu />
    </div>
  );
}

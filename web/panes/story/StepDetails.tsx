/** The phase that an election or a synchronization has reached, with what decides it. */
import { lazy, type ReactElement } from 'react';
import type { Step, StepFacts } from '../../../src/view/live/steps.ts';
import { groupByKey } from '../../../src/view/logs/collapse.ts';
import type { VoteComparison } from '../../../src/view/stage/election.ts';
import { Icon } from '../../browser/icons.tsx';
import { Disclosure } from '../../browser/ui/Disclosure.tsx';
import type { State } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';
import { ELECTION_TEXT, tallyLabel, voteComparisonTitle, votesToWinText, ZAB_PHASES } from '../../text/election.ts';
import { listText } from '../../text/lists.ts';
import { STORY_TEXT } from '../../text/story.ts';
import { syncStateText } from '../../text/sync.ts';
import { JumpButtons, Phases } from '../election/Phases.tsx';
import { VoteComparisonTable } from '../election/VoteComparisonTable.tsx';
import { tallyVotes } from '../ensemble/lookups.ts';
import '../election/election.css';

const Votes = lazy(async () => ({ default: (await import('../election/ElectionPane.tsx')).Votes }));

const [ELECTION, DISCOVERY, SYNC, BROADCAST] = ZAB_PHASES;
const PHASES: Partial<Record<StepFacts['kind'], (typeof ZAB_PHASES)[number]>> = {
  epoch: DISCOVERY,
  report: DISCOVERY,
  sync: SYNC,
  synced: SYNC,
  'up-to-date': SYNC,
  established: BROADCAST,
};
/** Longer lists merge the rows that are alike. */
const ROWS_MAX = 6;

export function StepDetails({ step }: { readonly step: Step }): ReactElement {
  const { facts, sequence } = step;
  const phase = PHASES[facts.kind] ?? ELECTION;
  const comparison = useStore((state) => (phase === ELECTION ? findComparison(state, step) : undefined));
  return (
    <li className="election election-block story-phase" data-present>
      <Phases current={phase.id} />
      {comparison !== undefined && (
        <h3 className={comparison.event === step.event ? 'hidden' : undefined}>{voteComparisonTitle(comparison)}</h3>
      )}
      {phase === ELECTION && (comparison === undefined ? <p>{ELECTION_TEXT.rule}</p> : <VoteComparisonTable comparison={comparison} />)}
      {phase === ELECTION && facts.kind !== 'winner' && <Tally />}
      {facts.kind === 'epoch' && <Promises leader={facts.server} epoch={facts.epoch} />}
      {sequence.topic === 'election' && (phase === SYNC || phase === BROADCAST) && <Syncs />}
      {facts.kind === 'epoch' && <p>{phase.text}</p>}
      {facts.kind === 'established' && <QuorumOverlap />}
      {sequence.topic === 'election' && (
        <>
          <JumpButtons />
          <Disclosure title={STORY_TEXT.votes}>
            <Votes />
          </Disclosure>
        </>
      )}
    </li>
  );
}

/** Why an election loses no confirmed write. A bug or a damaged disk can break the rule. */
function QuorumOverlap(): ReactElement | null {
  const isSound = useStore(({ invariants, live, run }) => invariants.first === null && live.score.lost === 0 && run?.breaks.length === 0);
  return isSound ? <p>{STORY_TEXT.overlap}</p> : null;
}

/** Playback keeps to the vote that the caption is about. A paused run shows the latest one. */
function findComparison({ stage, playback, speed }: State, { facts, event }: Step): VoteComparison | undefined {
  const { comparisons } = stage.election;
  if (facts.kind === 'winner') return comparisons.find((each) => each.event === facts.vote?.event);
  return comparisons.find((each) => (playback.kind === 'playing' && speed === null ? each.event === event : each.isCurrent));
}

function Tally(): ReactElement | null {
  const stage = useStore((state) => state.stage);
  const [favorite] = tallyVotes(stage);
  const { of, voters, needed } = stage.quorum;
  if (favorite === undefined || of !== 'servers') return null;
  return (
    <p className="election-reason">
      <b>{tallyLabel(favorite.candidate, favorite.votes, voters)}</b> ({votesToWinText(needed)})
    </p>
  );
}

function Promises({ leader, epoch }: { readonly leader: string; readonly epoch: number }): ReactElement {
  const servers = useStore(({ stage }) => stage.servers);
  const rows = servers
    .filter(({ votedFor }) => votedFor === leader)
    .map(({ name, acceptedEpoch }) => ({ name, tag: '', text: STORY_TEXT.accepted(acceptedEpoch), isDone: acceptedEpoch >= epoch }));
  return <Checklist label={STORY_TEXT.promises} rows={rows} />;
}

function Syncs(): ReactElement {
  const syncs = useStore(({ live }) => live.progress.syncs);
  const rows = syncs.map((sync) => ({
    name: sync.learner,
    tag: sync.mode,
    text: syncStateText(sync),
    isDone: sync.end !== null && sync.end.outcome !== 'differs',
  }));
  return <Checklist label={STORY_TEXT.learners} rows={rows} />;
}

interface Row {
  readonly name: string;
  readonly tag: string;
  readonly text: string;
  readonly isDone: boolean;
}

function Checklist({ label, rows }: { readonly label: string; readonly rows: readonly Row[] }): ReactElement {
  const groups = groupByKey(rows, ({ tag, text }) => (rows.length > ROWS_MAX ? tag + text : null));
  return (
    <ul className="story-checklist" aria-label={label}>
      {groups.map((group) => {
        const [{ name, tag, text, isDone }] = group;
        const names = group.map((row) => row.name);
        return (
          <li key={name} data-done={isDone || undefined}>
            <b>{listText(names, 'server')}</b> {tag !== '' && <span className="tag">{tag}</span>} <span className="gap">{text}</span>
            {isDone && <Icon name="check" size={12} />}
          </li>
        );
      })}
    </ul>
  );
}

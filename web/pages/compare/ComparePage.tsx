/**
 * Compares two runs: a bug and its fix, two branches, two seeds, or a link and this version. Both are shown at the
 * cursor's time.
 */
import { useEffect, useState, type ReactElement, type ReactNode } from 'react';
import type { FirstViolation } from '../../../src/view/compare/compare.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { EnsembleScene } from '../../panes/ensemble/Scene.tsx';
import { goTo } from '../../run/controller.ts';
import { showPage } from '../../run/navigate.ts';
import { useQuery } from '../../run/use-query.ts';
import { currentDecisivePoint, visibleMarks, type LinkDivergence } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';
import { COMPARE_TEXT, LINK_DIVERGENCE_TEXT, comparedRunTitles } from '../../text/compare.ts';
import { SearchResults } from '../../panes/events/SearchResults.tsx';
import { leaveComparison, setComparisonStart } from '../../panes/violation/compare-with-fix.ts';
import './compare.css';
import { RunDifferences } from './Differences.tsx';
import { RunChooser } from './RunChooser.tsx';
import type { ViolationMark } from '../../../src/explain/steps/explanation.ts';
import type { FaultResult } from '../../../src/view/live/fault-results.ts';
import type { LogsRequest } from '../../../src/view/logs/view-model.ts';
import type { StageViewModel } from '../../../src/view/stage/stage.ts';
import { ApplicationScene } from '../../panes/ensemble/application/ApplicationScene.tsx';
import type { Comparison as Compared } from '../../worker/compare.ts';
import { outageUs, ResultFigures, ResultHeadline } from '../../panes/result/ResultFigures.tsx';

export function ComparePage(): ReactElement {
  const isSought = useStore((state) => state.decisive === 'sought');
  const parted = useStore((state) => state.linkDivergence);
  const active = useStore((state) => state.branches.active);
  const place = useStore(({ branches: { branches }, comparedBranch }) => {
    const chosen = branches.findIndex(({ id }, i) => i !== active && id === comparedBranch);
    return chosen === -1 ? branches.findIndex((_, i) => i !== active) : chosen;
  });

  const since = useStore((state) => {
    const decisive = currentDecisivePoint(state);
    return decisive?.isShown === true ? decisive.event : null;
  });

  useEffect(() => leaveComparison, []);
  return (
    <section className="compare" aria-label={COMPARE_TEXT.title}>
      <div className="compare-bar">
        {!isSought && <RunChooser place={place} />}
        <Button icon="x" onPress={() => showPage('workbench')}>
          {COMPARE_TEXT.close}
        </Button>
      </div>
      {isSought ? (
        <output className="compare-wait muted">{COMPARE_TEXT.seeking}</output>
      ) : place !== -1 ? (
        <Comparison key={`${active} ${place} ${since}`} place={place} since={since} />
      ) : parted === null ? (
        <Heading title={COMPARE_TEXT.oneRun}>{COMPARE_TEXT.oneRunHelp}</Heading>
      ) : (
        <LinkDivergenceView parted={parted} />
      )}
    </section>
  );
}

function Heading({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactElement {
  return (
    <div className="compare-heading">
      <h2>{title}</h2>
      <p className="muted">{children}</p>
    </div>
  );
}

function Comparison({ place, since }: { readonly place: number; readonly since: number | null }): ReactElement | null {
  const { active, branches } = useStore((state) => state.branches);
  const run = useStore((state) => state.run);
  const head = useStore((state) => state.cursor.head);
  const decisive = useStore(currentDecisivePoint);

  // A branch that ends long before the cursor's time catches up over several requests.
  const [reached, setReached] = useState(0);
  const isReplay = useStore(({ replayBranch }) => replayBranch === branches[place]?.id);
  const [keepsActions, setKeepsActions] = useState<boolean | null>(isReplay ? true : null);
  const path = useStore(({ stage }) => stage.subject?.servers[0]?.znode?.path ?? null);
  const [logs, setLogs] = useState<LogsRequest | null>(null);
  const viewModel =
    useQuery('compare', { branch: place, since, keepsActions, path, logs }, { dependsOn: `${head} ${reached}` }) ??
    null;
  if (viewModel === null) return null;

  const progress = (viewModel.behind ?? 0) + (typeof viewModel.scripts === 'number' ? viewModel.scripts : 0);
  if (progress !== reached) setReached(progress);
  const [mine, whole] = comparedRunTitles(branches, active, place, run);
  const isStudents = run?.studentCode !== undefined;
  const titles = [mine, since === null ? whole : COMPARE_TEXT.fixedLater(isStudents)] as const;
  const { headline, until, behind, laterActions, isSealed = false } = viewModel;
  const borrowed = [...viewModel.borrowed.mine, ...viewModel.borrowed.theirs];
  return (
    <>
      <Heading title={headline?.question ?? (isSealed ? COMPARE_TEXT.sealed : COMPARE_TEXT.equal)}>
        {headline !== null && COMPARE_TEXT.same(headline, since !== null, isStudents)}{' '}
        {behind === null && COMPARE_TEXT.played(until, borrowed)}{' '}
        {viewModel.myStage !== null && COMPARE_TEXT.timelineLacksCopies}{' '}
        {laterActions !== null && (
          <button type="button" className="link" onClick={() => setKeepsActions(laterActions === 'copied')}>
            {laterActions === 'kept' ? COMPARE_TEXT.shareActions : COMPARE_TEXT.keepActions}
          </button>
        )}{' '}
        {decisive !== null && (
          <button type="button" className="link" onClick={() => void setComparisonStart(decisive, since === null)}>
            {since === null ? COMPARE_TEXT.toDecisive : COMPARE_TEXT.toFirst}
          </button>
        )}
      </Heading>
      <div className="compare-body" data-costs={viewModel.costs !== null || undefined}>
        <SideBySideScenes viewModel={viewModel} titles={titles} />
        {!isSealed && <RunDifferences viewModel={viewModel} titles={titles} request={logs} setRequest={setLogs} />}
      </div>
    </>
  );
}

function SideBySideScenes({
  viewModel,
  titles: [mine, theirs],
}: {
  readonly viewModel: Compared;
  readonly titles: readonly [string, string];
}): ReactElement {
  const stage = useStore((state) => state.stage);
  const marks = useStore(visibleMarks);
  const { headline, broken, costs, scripts, borrowed } = viewModel;
  const results = { mine: costs?.mine.result ?? null, theirs: costs?.theirs.result ?? null };
  const verdicts = typeof scripts === 'number' ? null : scripts;
  const scaleUs = Math.max(outageUs(results.mine), outageUs(results.theirs));
  return (
    <div className="compare-sides">
      <Side
        title={mine}
        answer={headline?.mine ?? ''}
        copied={borrowed.mine}
        broken={broken.mine}
        isFailing={verdicts?.mine.isOk === false}
        result={results.mine}
        scaleUs={scaleUs}
        stage={viewModel.myStage ?? stage}
        marks={marks}
      />
      <Side
        title={theirs}
        answer={headline?.theirs ?? ''}
        copied={borrowed.theirs}
        broken={broken.theirs}
        isFailing={verdicts?.theirs.isOk === false}
        result={results.theirs}
        scaleUs={scaleUs}
        stage={viewModel.stage}
        marks={[]}
      />
    </div>
  );
}

interface SideProps {
  readonly title: string;
  readonly answer: string;
  /** The actions that it took over from the other run. */
  readonly copied: readonly string[];
  readonly broken: FirstViolation | null;
  readonly isFailing: boolean;
  readonly result: FaultResult | null;
  readonly scaleUs: number;
  readonly stage: StageViewModel;
  readonly marks: readonly ViolationMark[];
}

function Side({ title, answer, copied, broken, isFailing, result, scaleUs, stage, marks }: SideProps): ReactElement {
  const unviolated = isFailing ? COMPARE_TEXT.fails : COMPARE_TEXT.held;
  const scene = { stage, marks, time: useStore((state) => state.cursor.time) };
  return (
    <section aria-label={title}>
      <div className="compare-side-head">
        <h3>{title}</h3>
        <p className="serif gap">{answer}</p>
        <span className={broken === null && !isFailing ? 'tag' : 'tag bad'} title={broken?.statement}>
          {broken === null ? unviolated : COMPARE_TEXT.violated(broken)}
        </span>
        {copied.length > 0 && <span className="compare-copied">{COMPARE_TEXT.copied(copied)}</span>}
      </div>
      <div className="compare-stage">
        {stage.application === null ? (
          <EnsembleScene {...scene} />
        ) : (
          <ApplicationScene {...scene} application={stage.application} />
        )}
      </div>
      {result !== null && (
        <div className="results" data-whole>
          <div className="result-card">
            <div className="result-body">
              <ResultHeadline result={result} violated={broken?.property ?? null} />
              <ResultFigures result={result} scaleUs={scaleUs} />
            </div>
          </div>
        </div>
      )}
    </section>
  );
}

/**
 * A shared link holds only hashes of its author's run, which narrow the divergence down to a range. Lists this
 * version's events in that range.
 */
function LinkDivergenceView({ parted: { after, upTo, engine } }: { readonly parted: LinkDivergence }): ReactElement {
  return (
    <>
      <Heading title={LINK_DIVERGENCE_TEXT.question}>
        {LINK_DIVERGENCE_TEXT.between(after, upTo, engine)}{' '}
        <button type="button" className="link" onClick={() => (showPage('workbench'), goTo(after))}>
          {COMPARE_TEXT.goTo(after)}
        </button>
      </Heading>
      <SearchResults text="" within={[after, upTo]} />
    </>
  );
}

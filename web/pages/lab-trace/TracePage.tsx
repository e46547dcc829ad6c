/** The workbench for a run of lab 7. Every pane reads from a trace, which is either saved or still growing. */
import { useEffect, type ComponentType, type ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { makeManualPlan } from '../../../src/lab/replicated-log/plan.ts';
import { Menu, MenuItem } from '../../browser/ui/Menu.tsx';
import { hasLiveRun, liveStore, pause, restoreLiveRun, startOver } from '../../run/lab-trace/live.ts';
import { showPage } from '../../run/navigate.ts';
import { LIVE_LOG_TEXT } from '../../text/live-log.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { Loading } from '../../browser/ui/Loading.tsx';
import { Pane } from '../../browser/ui/Pane.tsx';
import { column, row, type PaneLayout, type TabGroup } from '../../store/layout.ts';
import { useStore } from '../../store/store.ts';
import { TRACE_TEXT, TRACE_PANE_TITLES } from '../../text/trace.ts';
import { pickFile } from '../../panes/editor/open-file.ts';
import { SplitLayout } from '../../panes/SplitLayout.tsx';
import type { TracedRun } from '../../run/lab-trace/indexed-trace.ts';
import { LiveActions } from './LiveActions.tsx';
import { TraceCode } from './TraceCode.tsx';
import { TraceLogs } from './TraceLogs.tsx';
import { TraceControls } from './TraceControls.tsx';
import { TraceMessages } from './TraceMessages.tsx';
import { TraceInspect } from './TraceInspect.tsx';
import { TraceServers } from './TraceServers.tsx';
import { TraceStory } from './TraceStory.tsx';
import { goTo, showLevel, showTab, traceViewerStore, type TracePane } from '../../run/lab-trace/store.ts';
import './trace.css';

const PANES: Readonly<Record<TracePane, ComponentType<{ readonly run: TracedRun }>>> = {
  diagram: TraceMessages,
  story: TraceStory,
  event: TraceInspect,
  servers: TraceServers,
  logs: TraceLogs,
  code: TraceCode,
};

function tabs(panes: readonly TracePane[], size?: number | string): TabGroup<TracePane> {
  return { id: `trace-${panes.join('-')}`, panes, min: 140, ...(size === undefined ? {} : { size }) };
}

const DETAILS = ['story', 'event', 'servers'] as const;

function layoutsOf({
  servers,
  sources,
}: TracedRun): Readonly<Record<'broad' | 'medium' | 'narrow', PaneLayout<TracePane>>> {
  // Logs needs a row for each server.
  const ensemble = column(
    `trace-ensemble-${servers.length}`,
    tabs(['logs'], 112 + 26 * servers.length),
    tabs(['diagram']),
  );
  if (sources === undefined) {
    return {
      broad: row('trace-story-broad', ensemble, tabs(['story'], '30%'), tabs(['event', 'servers'], '28%')),
      medium: row('trace-story-medium', ensemble, tabs(DETAILS, '48%')),
      narrow: column('trace-story-narrow', tabs(['logs', 'diagram']), tabs(DETAILS, '62%')),
    };
  }

  return {
    broad: row('trace-code-broad', ensemble, tabs(DETAILS, '29%'), tabs(['code'], '30%')),
    medium: row('trace-code-medium', ensemble, {
      ...column('trace-code-side', tabs(DETAILS, '60%'), tabs(['code'])),
      size: '48%',
    }),
    narrow: column('trace-code-narrow', tabs(['logs', 'diagram']), tabs(['story', 'code', 'event', 'servers'], '60%')),
  };
}

export function TracePage(): ReactElement {
  const { run, opened } = traceViewerStore.use();
  const { setup } = liveStore.use();
  const width = useStore(({ isNarrow, isBroad }) => (isNarrow ? 'narrow' : isBroad ? 'broad' : 'medium'));
  useEffect(() => {
    if (traceViewerStore.get().run === null) restoreLiveRun();
    return pause;
  }, []);

  if (run === null) return hasLiveRun() ? <Loading /> : <Welcome />;

  const violated = run.steps.at(-1);
  return (
    <div className="trace-page" key={opened}>
      <div className="trace-bar">
        <h1>{run.title}</h1>
        <p className="muted">
          {run.file} · {run.summary}
        </p>
        {violated !== undefined && (
          <Button
            className="trace-jump"
            icon="bad"
            aria-label={TRACE_TEXT.jump}
            onPress={() => (goTo(violated), showLevel('violation'))}
          >
            <span>{TRACE_TEXT.jump}</span>
          </Button>
        )}
        {setup === null ? (
          <Button icon="file" aria-label={TRACE_TEXT.another} onPress={pickFile}>
            <span>{TRACE_TEXT.another}</span>
          </Button>
        ) : (
          <LiveRunButtons lab={setup.lab} />
        )}
      </div>
      {setup !== null && <LiveActions run={run} setup={setup} />}
      <SplitLayout layout={layoutsOf(run)[width]} Tabbed={Tabbed} regionOf={(pane) => TRACE_PANE_TITLES[pane]} />
      <TraceControls run={run} />
    </div>
  );
}

function LiveRunButtons({ lab }: { readonly lab: string }): ReactElement {
  return (
    <>
      <MenuTrigger>
        <Button icon="plus" aria-label={LIVE_LOG_TEXT.newRun} hasMenu>
          <span>{LIVE_LOG_TEXT.newRun}</span>
        </Button>
        <Menu title={LIVE_LOG_TEXT.newRun}>
          {[1, 3, 5].map((servers) => (
            <MenuItem
              key={servers}
              label={LIVE_LOG_TEXT.servers(servers)}
              onAction={() => startOver(makeManualPlan(servers))}
            />
          ))}
        </Menu>
      </MenuTrigger>
      <Button icon="left" aria-label={LIVE_LOG_TEXT.back} onPress={() => showPage('labs', lab)}>
        <span>{LIVE_LOG_TEXT.back}</span>
      </Button>
    </>
  );
}

function Tabbed({ group }: { readonly group: TabGroup<TracePane> }): ReactElement | null {
  const { run, tabs: recent } = traceViewerStore.use();
  const { panes } = group;
  const pane = recent.find((id) => panes.includes(id)) ?? panes[0];
  if (run === null || pane === undefined) return null;

  const Content = PANES[pane];
  return (
    <Pane
      label={TRACE_PANE_TITLES[pane]}
      className={group.panes.includes('story') ? 'pane-side' : ''}
      tabs={panes.map((id) => ({ id, label: TRACE_PANE_TITLES[id] }))}
      value={pane}
      onChange={showTab}
      corner={null}
    >
      <Content run={run} />
    </Pane>
  );
}

function Welcome(): ReactElement {
  return (
    <div className="no-run">
      <h1 className="display">{TRACE_TEXT.welcome}</h1>
      <p className="lede trace-how">{TRACE_TEXT.how}</p>
      <Button variant="primary" isBig onPress={pickFile}>
        {TRACE_TEXT.open}
      </Button>
    </div>
  );
}

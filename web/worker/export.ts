/** Exports files about the run, with the same writers as `npx zablab report`. */
import { assert } from '../../src/base/assert.ts';
import { hashText } from '../../src/base/hash.ts';
import { VERSION } from '../../src/base/version.ts';
import { startReportCollector } from '../../src/explain/report/collect.ts';
import { formatShiVizLog } from '../../src/explain/report/shiviz.ts';
import { spaceTimeSvg } from '../../src/explain/report/space-time.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { formatTraceHeader, formatTraceLine } from '../../src/simulation/trace-text.ts';
import { formatRecording } from '../../src/simulation/recording-file.ts';
import { SESSION_FILE, type ExportFileName } from '../protocol/export-files.ts';
import { activeBranch, headEnsemble, branchRunOptions, scenarioWithoutClicks, type Session } from './session.ts';

export function exportFile(session: Session, name: ExportFileName | typeof SESSION_FILE): string {
  if (name === SESSION_FILE) return formatSession(session);
  const shown = activeBranch(session);
  const again = openRun(scenarioWithoutClicks(shown), { ...branchRunOptions(session, shown), traced: true });
  const trace = name === 'trace.ndjson' ? [formatTraceHeader(again)] : null;
  const { slices, report } = startReportCollector(again, ({ world }) =>
    trace?.push(formatTraceLine(again, world.record)),
  );
  for (const _ of slices);
  if (trace !== null) return trace.join('');
  return name === 'shiviz.log' ? formatShiVizLog(report()) : spaceTimeSvg(report());
}

/** Recorded session that includes the clicks made on the page. Its inputs are all actions that entered the run. */
function formatSession(session: Session): string {
  const { recorded } = session;
  assert(recorded !== null, 'a scenario is no recorded session');
  const { simulation, run, overrides } = activeBranch(session);
  const { head } = recorded;
  const { world } = headEnsemble(session);
  return formatRecording({
    head: {
      ...head,
      version: VERSION,
      seed: run.seed,
      preset: run.preset,
      mutations: overrides.mutations === undefined ? head.mutations : [...overrides.mutations],
    },
    inputs: checkpointsOf(simulation).actions.map(({ after, at, action }) => ({
      after,
      at: head.startUs + at,
      action,
    })),
    end: { events: world.events, traceHash: hashText(world.hash) },
  });
}

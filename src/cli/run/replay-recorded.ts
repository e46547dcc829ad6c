/** `zablab replay` for a session recorded by `zablab serve --record`: checks that the replay equals the recording. */

import { formatCount } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { describeOtherVersion } from '../../base/version.ts';
import type { RecordedRun } from '../../simulation/recording-file.ts';
import { findReplayDivergence } from '../../simulation/recording-run.ts';
import { shortTimeText } from '../../text/time.ts';
import type { Terminal } from '../io/terminal.ts';
import type { ExecutedRun } from './execute.ts';

/** Output of `zablab replay --json` for a recorded session. */
export interface SessionReplayJson {
  readonly formatVersion: 1;
  readonly session: string;
  /** Whether the replay equals the recording; null if the recording has no end to compare with. */
  readonly same: boolean | null;
  readonly events: number;
  readonly inputs: number;
  readonly virtualMs: number;
  readonly traceHash: string;
  readonly expectedTraceHash: string | null;
  /** Version that recorded the session. */
  readonly version: string;
  /** Event by which the replay has diverged from the recording; null if no difference is known. */
  readonly partsBy: number | null;
}

export function buildSessionReplayJson(
  named: string,
  session: RecordedRun,
  { result, simulation }: ExecutedRun,
): SessionReplayJson {
  const { head, inputs, end } = session;
  const { events, virtualUs, traceHash } = result;
  const partsBy = findReplayDivergence(session, simulation);
  return {
    formatVersion: 1,
    session: named,
    same: partsBy !== null ? false : end === null ? null : true,
    events,
    inputs: inputs.length,
    virtualMs: Math.floor(virtualUs / 1000),
    traceHash,
    expectedTraceHash: end?.traceHash ?? null,
    version: head.version,
    partsBy,
  };
}

export function formatSessionReplay(
  json: SessionReplayJson,
  { colors }: Terminal,
): { readonly answer: string; readonly rest: string } {
  const { events, inputs, virtualMs, traceHash, same } = json;
  const verdict =
    same === null
      ? 'The recording is incomplete, so there is no final trace hash to compare.'
      : same
        ? colors.green('The replay matches the recording.')
        : colors.red(formatDivergence(json));
  return {
    answer: `${verdict}\n`,
    rest: `${formatCount(inputs)} inputs, ${formatCount(events)} events, ${shortTimeText(virtualMs * 1000)} simulated\ntrace ${traceHash}\n`,
  };
}

function formatDivergence({ expectedTraceHash, version, partsBy }: SessionReplayJson): string {
  const trace = expectedTraceHash === null ? '' : ` The recorded trace is ${escapeControlChars(expectedTraceHash)}.`;
  const origin = describeOtherVersion('recording', version, true);
  const made = origin === null ? '' : ` ${escapeControlChars(origin)}.`;
  return `The replay had diverged from the recording by event ${partsBy}.${trace}${made}`;
}

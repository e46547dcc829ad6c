/** `zablab explain TRACE`: tells the story of a saved run of lab 7. */

import { escapeControlChars } from '../../base/text.ts';
import { readTrace } from '../../lab/trace/read.ts';
import { placeText } from '../../lab/trace/story/citations.ts';
import { briefRows, formatRows } from '../../lab/trace/story/lines.ts';
import type { StoryRow, TraceStory } from '../../lab/trace/story/rows.ts';
import { tellStory } from '../../lab/trace/story/story.ts';
import { InputError } from '../../scenario/input-error.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { isDetailed, printResult, type OutputFlags } from '../io/printer.ts';
import { flagName } from '../io/run-options.ts';
import { wholeFileLocation } from '../io/scenario-input.ts';
import type { Terminal } from '../io/terminal.ts';
import { readTraceText } from '../io/trace-input.ts';
import { watchTraceCommand } from '../io/watch-command.ts';
import { wrapLines } from '../io/wrap-lines.ts';
import type { ExplainJson } from './explain-json.ts';

const SCENARIO_FLAGS = ['seed', 'set', 'program', 'preset', 'bug', 'against'] as const;

type TraceFlags = OutputFlags & Partial<Record<(typeof SCENARIO_FLAGS)[number], unknown>>;

export function explainTrace(file: string, flags: TraceFlags, terminal: Terminal): ExitCode {
  const unusable = SCENARIO_FLAGS.find((flag) => [flags[flag] ?? []].flat().length > 0);
  if (unusable !== undefined) {
    throw new InputError(
      wholeFileLocation(file),
      `a trace is a finished run, so ${flagName(unusable)} can't change it. Remove that flag.`,
    );
  }

  const trace = readTrace(readTraceText(file), file);
  const story = tellStory(trace);
  const rows = isDetailed(flags) ? trace.events.map((_, i) => story.rowAt(i + 1)) : briefRows(story);

  const { verdict } = story;
  const answer = verdict === null ? ['This run has no violation.'] : [verdict.headline, verdict.text];
  const rest = [
    ...(verdict?.output ?? []),
    ...(verdict === null || verdict.rule === null ? [] : [`Broken rule: ${verdict.rule}`]),
    '',
    `${trace.title} (${trace.summary})`,
    ...formatRows(trace, story, rows, isDetailed(flags)),
    '',
    `To watch: ${watchTraceCommand(file)}`,
  ];

  const format = (lines: readonly string[]): string => wrapLines(joinLines(lines), terminal.columns);
  printResult(terminal, flags, { json: storyJson(story, rows), answer: format(answer), rest: format(rest) });
  return EXIT_CODE.ok;
}

const joinLines = (lines: readonly string[]): string =>
  lines.map((line) => `${escapeControlChars(line, '\t')}\n`).join('');

function storyJson({ verdict, opening }: TraceStory, rows: readonly StoryRow[]): ExplainJson {
  const trace = {
    verdict: verdict && { headline: verdict.headline, text: verdict.text, rule: verdict.rule },
    opening,
    rows: rows.map(({ event, step, text, remarks, citation }) => ({
      event,
      step,
      text,
      remarks,
      place: citation && placeText(citation.line),
    })),
  };
  return {
    formatVersion: 1,
    explanation: null,
    failedLine: null,
    replays: null,
    difference: null,
    decisive: null,
    trace,
  };
}

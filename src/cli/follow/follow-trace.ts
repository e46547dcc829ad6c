/** Follows a trace of lab 7 through the next tests, which may rewrite it, remove it, or save another step's beside it. */

import { basename, dirname, join } from 'node:path';
import { readTrace } from '../../lab/trace/read.ts';
import { TRACE_ADDRESS, type FollowedTrace } from '../../scenario/followed-file.ts';
import { InputError } from '../../scenario/input-error.ts';
import { flagName, type RunFlags } from '../io/run-options.ts';
import { statOf } from '../io/scenario-files.ts';
import { readTraceText } from '../io/trace-input.ts';
import { lastTestFile, readLastTest, type LastTest } from '../lab/last-test.ts';
import { formatTraceName, parseTraceName } from '../lab/trace-names.ts';
import { addToPage, makeHandler, type FollowRoute } from './follow-route.ts';

interface Outcome {
  /** The trace to show; null if the test saved none. */
  readonly path: string | null;
  readonly passed: FollowedTrace['passed'];
}

/** Throws InputError if the file isn't a readable trace, or if a flag was given. */
export function followTrace(named: string, flags: RunFlags): FollowRoute {
  const [flag] = Object.keys(flags).map(flagName);
  if (flag !== undefined) {
    throw new InputError(
      { file: flag, line: 0, column: 0 },
      "a trace is a finished run, so this option can't change it. Leave it out.",
    );
  }

  readTrace(readTraceText(named), named);

  const name = parseTraceName(basename(named));
  const record = lastTestFile(dirname(named), name?.stem ?? basename(named));
  const stampAtStart = stampOf(record);

  const outcomeNow = (): Outcome => {
    const test = stampOf(record) === stampAtStart ? null : readLastTest(record);
    if (test === null || name === null) return { path: named, passed: [] };

    const step = chooseStep(test, name.step);
    const path =
      step === undefined ? null : join(dirname(named), formatTraceName({ ...name, step, isRerun: test.isRerun }));
    const passed = test.steps.filter(({ hasPassed }) => hasPassed).map((each) => each.step);

    // While the same step fails, those before it are no news.
    return { path, passed: step === name.step ? [] : passed };
  };

  const revisionNow = (): string => `${stampOf(record)}-${stampOf(outcomeNow().path ?? named)}`;
  const read = (revision: string): FollowedTrace => {
    const { path, passed } = outcomeNow();
    const text = path === null || statOf(path) === undefined ? null : readTraceText(path);
    return { name: basename(path ?? named), revision, text, passed };
  };

  return {
    address: TRACE_ADDRESS,
    hint: 'each test updates it',
    addToPage: (html) => addToPage(html, 'trace'),
    reportSaves: null,
    handle: makeHandler(revisionNow, read),
  };
}

/** Returns the followed step for as long as it has a trace, and then the first one that does. */
function chooseStep({ steps }: LastTest, followed: number): number | undefined {
  const traced = steps.filter(({ hasTrace }) => hasTrace).map(({ step }) => step);
  return traced.includes(followed) ? followed : traced[0];
}

function stampOf(path: string): string {
  const stat = statOf(path);
  return stat === undefined ? 'none' : `${stat.mtimeMs}-${stat.size}`;
}

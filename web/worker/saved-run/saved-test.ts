/** Writes the open run as a test, and runs that test to see that it passes. */
import { formatScenarioYaml } from '../../../src/scenario/format.ts';
import { InputError } from '../../../src/scenario/input-error.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { withoutEmptyLists, type PlainMapping } from '../../../src/search/shrink/document.ts';
import { failsRun } from '../../../src/simulation/outcome.ts';
import { runToEnd } from '../../../src/simulation/result.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import { checkpointsOf } from '../../../src/simulation/simulation.ts';
import { seek } from '../../../src/simulation/timeline.ts';
import { SAVED_RUN_TEXT } from '../../text/share.ts';
import { activeBranch, type Session } from '../session.ts';
import { listRunDocuments } from './documents.ts';
import { listExpectations } from './expectations.ts';

export interface SavedTest {
  /** Without the expectations. */
  readonly document: PlainMapping;
  readonly text: string;
  /** Why the test fails; null if it passes. */
  readonly failure: string | null;
}

export function writeTest(session: Session, event: number, { checksAnswers = true } = {}): SavedTest {
  const branch = activeBranch(session);
  const end = seek(checkpointsOf(branch.simulation), event);
  const expect = listExpectations(branch.eventLog, end);
  let test: SavedTest = { document: {}, text: '', failure: '' };
  for (const candidate of listRunDocuments(branch, end, checksAnswers)) {
    const document = withoutEmptyLists(candidate);
    const { program = [], ...others } = document;
    const text = formatScenarioYaml(withoutEmptyLists({ ...others, expect, program }));
    test = { document, text, failure: findFailure(text) };
    if (test.failure === null) break;
  }

  return test;
}

function findFailure(text: string): string | null {
  try {
    const { expectations, unexpected } = runToEnd(openRun(parseScenario(text, 'test')));
    const missed = expectations.find(failsRun);
    if (missed !== undefined) return SAVED_RUN_TEXT.missed(missed.text, missed.found);
    return unexpected[0] === undefined ? null : SAVED_RUN_TEXT.violated(unexpected[0].id);
  } catch (error) {
    // A script is checked more strictly than a click.
    if (error instanceof InputError) return error.what;
    throw error;
  }
}

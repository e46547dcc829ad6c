/** Warns when one of the test's own faults doesn't do what it says. */

import type { Action } from '../actions/action.ts';
import { describeNobody } from '../actions/client-ref.ts';
import { findUnresolvedRef } from '../actions/line.ts';
import { affectsRun, endsAllFaults, type ActionNote } from '../actions/note.ts';
import { chooseRemedy, type Remedy } from '../actions/remedy.ts';
import { mayMatchNone, type NameBindings } from '../actions/server-ref.ts';
import { isMissing } from '../base/action-result.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { makeNameLookup } from '../ensemble/names.ts';
import type { ScriptLine } from '../scenario/parse-scenario.ts';
import { describeMissingTarget } from '../text/narration/ensemble.ts';
import { describeRemedy } from '../text/narration/remedy.ts';
import type { ProgramRuntime } from './runtime.ts';
import { findCaller } from './stack-frames.ts';

/** Whether these have an effect depends only on their own process. */
const PROCESS_ACTIONS: readonly Action['type'][] = ['kill', 'stop', 'start', 'power-loss', 'pause', 'resume', 'wipe'];

const IGNORED_MODIFIERS = [
  ['at', 'Call sim.advance first'],
  ['expect', "Await the client's method, and check its result"],
] as const;

/** Says which of the line's roles nobody has; null if there's none. Call it before the line acts. */
export function describeVacantRole(ensemble: Ensemble, line: ScriptLine, bindings: NameBindings): string | null {
  const ref = findUnresolvedRef(ensemble, line, bindings);
  return ref === null || mayMatchNone(ref.text, bindings) ? null : describeNobody(ensemble, ref.text);
}

/** `subject` is the fault as the test wrote it. */
export function warnIfIdle(
  runtime: ProgramRuntime,
  subject: string,
  acted: readonly ActionNote[],
  vacancy: string | null = null,
): void {
  const { ensemble, testWarnings } = runtime;
  const [first] = acted;
  // Tests heal just in case.
  if (first === undefined || first.action.type === 'heal') return;

  const hasEffect = acted.some((note) => affectsRun(note) || note.isProlonging === true);
  if (hasEffect && vacancy === null) return;

  if (testWarnings.drawn.some((drawn) => vacancy !== null || acted.some(({ action }) => mayPreempt(drawn, action)))) {
    return;
  }

  const text = `${subject} ${hasEffect ? 'missed a target' : 'changed nothing'}, because ${vacancy ?? describeReason(ensemble, first, chooseRemedy(acted))}`;
  testWarnings.add({ kind: 'no-effect', text, subject, caller: findCaller() });
}

export function warnOfIgnoredModifiers({ testWarnings }: ProgramRuntime, line: ScriptLine): void {
  for (const [key, advice] of IGNORED_MODIFIERS) {
    if (line[key] === undefined) continue;
    testWarnings.add({
      kind: 'misread',
      text: `sim.fault ignores the "${key}" of "${line.text}". ${advice}`,
      caller: findCaller(),
    });
  }
}

function mayPreempt(drawn: Action, own: Action): boolean {
  if (endsAllFaults(drawn) || !PROCESS_ACTIONS.includes(own.type)) return true;
  return 'node' in drawn && 'node' in own && drawn.node === own.node;
}

function describeReason(ensemble: Ensemble, { action, upshot }: ActionNote, remedy: Remedy | null): string {
  const names = makeNameLookup(ensemble);
  if (remedy !== null) return describeRemedy(remedy, names, (line) => `sim.fault('${line}')`);
  if (isMissing(upshot)) return describeMissingTarget(action, upshot, names);

  return `that was already the case${'node' in action ? ` for ${names.node(action.node)}` : ''}`;
}

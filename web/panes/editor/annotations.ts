/**
 * The editor's inline annotations: errors below their lines, each script line's result and on/off checkbox, its failure
 * or warning, and the lines that an action added.
 */
import { completionStatus } from '@codemirror/autocomplete';
import { linter, type Diagnostic } from '@codemirror/lint';
import { StateEffect, StateField, type Extension, type Range, type Text } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';
import type { ScriptStep } from '../../../src/scenario/steps.ts';
import type { LineResult } from '../../../src/simulation/line-results.ts';
import type { ScenarioCheckResult } from '../../protocol/assist.ts';
import { EDITOR_TEXT, lineResultText } from '../../text/editor.ts';
import { errorBox, errorOffset, exampleRow, Widget, widgetBelowLine } from './error-box.ts';
import { createLineWhy } from './line-why.ts';
import { editedRun } from './chosen-text.ts';
import { checkScenarioText } from './worker-requests.ts';
import { createDomElement } from './editor-base.ts';

export interface AnnotationEvents {
  readonly onChecked: (checked: ScenarioCheckResult) => void;
  /** `index` counts the errors in the order of their lines. */
  readonly onUseExample: (index: number) => void;
  readonly onToggle: (step: ScriptStep) => void;
  /** These get an offset in the line. */
  readonly onResult: (offset: number) => void;
  readonly onUseAdvice: (offset: number) => void;
}

/** Highlights the line at this offset, which a checkbox or an action changed, until the next change. */
export const markChangedLine = StateEffect.define<number>();
/** Asks for another trial of the same text, because the run's seed or bugs have changed. */
export const checkAgain = StateEffect.define();
const setCheckResult = StateEffect.define<ScenarioCheckResult>();

export function annotationExtension(events: AnnotationEvents): Extension {
  const field = (draw: (checked: ScenarioCheckResult, doc: Text, drawn: DecorationSet) => DecorationSet) =>
    StateField.define<DecorationSet>({
      create: () => Decoration.none,
      update: (drawn, { effects, changes, newDoc }) => {
        const checked = effects.find((effect) => effect.is(setCheckResult));
        const moved = drawn.map(changes);
        return checked === undefined ? moved : draw(checked.value, newDoc, moved);
      },
    });
  const errors = field((checked, doc) =>
    Decoration.set(
      checked.errors.map((error, i) => errorBox(error, doc, () => events.onUseExample(i), i)),
      true,
    ),
  );
  const results = field((checked, doc, drawn) =>
    checked.errors.length === 0
      ? Decoration.set(resultMarks(checked, doc, events), true)
      : onUnchangedLines(drawn, doc),
  );
  return [
    errors,
    results,
    changedLineField,
    EditorView.decorations.from(results),
    // Don't report a word as an error while it's still being completed.
    EditorView.decorations.compute([errors, 'selection'], (state) => {
      const { to } = state.doc.lineAt(state.selection.main.head);
      return completionStatus(state) === 'active'
        ? state.field(errors).update({ filter: (at) => at !== to })
        : state.field(errors);
    }),
    linter((view) => check(view, events), {
      delay: 300,
      tooltipFilter: () => [],
      needsRefresh: ({ transactions }) =>
        transactions.some(({ effects }) => effects.some((effect) => effect.is(checkAgain))),
    }),
  ];
}

const changedLineField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (lines, { docChanged, effects, newDoc }) => {
    const fresh = effects.find((effect) => effect.is(markChangedLine));
    if (fresh !== undefined) {
      return Decoration.set(Decoration.line({ class: 'cm-fresh' }).range(newDoc.lineAt(fresh.value).from));
    }
    return docChanged ? Decoration.none : lines;
  },
  provide: (field) => EditorView.decorations.from(field),
});

/**
 * Resolves to null if the text has changed in the meantime, or the editor has closed. A long run's other results follow
 * by themselves.
 */
async function showTrial(
  view: EditorView,
  events: AnnotationEvents,
  continues: boolean,
): Promise<ScenarioCheckResult | null> {
  const { doc } = view.state;
  const checked = await checkScenarioText(doc.toString(), continues);
  if (checked === null || view.state.doc !== doc || !view.dom.isConnected) return null;

  view.dispatch({ effects: setCheckResult.of(checked) });
  events.onChecked(checked);
  if (checked.hasMore) void showTrial(view, events, true);
  return checked;
}

async function check(view: EditorView, events: AnnotationEvents): Promise<Diagnostic[]> {
  const { doc } = view.state;
  const { errors = [] } = (await showTrial(view, events, false)) ?? {};
  return errors.map((error) => {
    const from = errorOffset(error, doc);
    const rest = doc.sliceString(from, doc.lineAt(from).to);
    const { length } = /^[\w.-]+(?=:)|^[^}\]#]*[^}\]#\s]/.exec(rest)?.[0] ?? rest;
    return { from, to: from + length, severity: 'error', message: error.message };
  });
}

function resultMarks(
  { steps, results }: ScenarioCheckResult,
  doc: Text,
  events: AnnotationEvents,
): Range<Decoration>[] {
  const stepAt = new Map(steps.map((step) => [doc.lineAt(step.from).number, step]));
  const resultAt = new Map(results.map((result) => [result.line, result]));
  const lines = [...new Set([...stepAt.keys(), ...resultAt.keys()])].filter(
    (number) => number >= 1 && number <= doc.lines,
  );
  return lines.flatMap((number) => {
    const { from, to, length, text: lineText } = doc.line(number);
    const step = stepAt.get(number);
    const result = resultAt.get(number);
    const { problem = '', warning = '', advisedLines = [] } = result ?? {};
    const key = [
      result && lineResultText(result),
      result?.moment === null,
      length,
      step?.section,
      step?.index,
      step?.isOn,
      step?.text,
    ];

    const widget = new Widget(key, (view) => lineEndControls(view, { length, result, step }, events));
    const advice = advisedLines.map(({ text }) => `- ${text}`).join('\n');
    return [
      Decoration.widget({ widget, side: 1, lineText }).range(to),
      ...(step?.isOn === false ? [Decoration.line({ class: 'cm-off' }).range(from)] : []),
      ...(problem === '' ? [] : [failureNotice(problem, number, doc)]),
      ...(warning === ''
        ? []
        : [widgetBelowLine(to, doc, [warning, advice], (view) => warningNotice(view, warning, advice, events))]),
    ];
  });
}

/** While the text has an error, a result of the last valid text stays only beside the line that produced it. */
function onUnchangedLines(marks: DecorationSet, doc: Text): DecorationSet {
  const unchanged = new Set<number>();
  marks.between(0, doc.length, (from, _, { spec }: { readonly spec: { readonly lineText?: string } }) => {
    const { number, text } = doc.lineAt(from);
    if (spec.lineText === text) unchanged.add(number);
  });

  return marks.update({ filter: (from) => unchanged.has(doc.lineAt(from).number) });
}

/** Any edit can change the answer to Why?, so the whole run is part of the key. */
function failureNotice(problem: string, line: number, doc: Text): Range<Decoration> {
  const text = doc.toString();
  return widgetBelowLine(doc.line(line).to, doc, [problem, editedRun(text)], () =>
    createDomElement('div', '', createDomElement('span', '', EDITOR_TEXT.unmet(problem)), createLineWhy(text, line)),
  );
}

function warningNotice(
  view: EditorView,
  warning: string,
  advice: string,
  { onUseAdvice }: AnnotationEvents,
): HTMLElement {
  const notice = createDomElement('div', 'cm-warning', EDITOR_TEXT.warning(warning));
  if (advice !== '') notice.append(exampleRow(advice, () => onUseAdvice(view.posAtDOM(notice))));
  return notice;
}

interface AnnotatedLine {
  /** In characters. The style sheet works out from it whether the result's time fits. */
  readonly length: number;
  readonly result: LineResult | undefined;
  readonly step: ScriptStep | undefined;
}

function lineEndControls(
  view: EditorView,
  { length, result, step }: AnnotatedLine,
  events: AnnotationEvents,
): HTMLElement {
  const box = createDomElement('input', '');
  Object.assign(box, {
    type: 'checkbox',
    checked: step?.isOn ?? true,
    tabIndex: -1,
    title: EDITOR_TEXT.toggle,
    ariaLabel: step?.text ?? '',
  });

  if (step === undefined || step.toggle === null) box.style.visibility = 'hidden';
  else box.addEventListener('change', () => events.onToggle(step));

  const controls = createDomElement('span', 'cm-step', box);
  controls.style.setProperty('--line-length', String(length));
  if (result !== undefined) controls.prepend(resultButton(result, () => events.onResult(view.posAtDOM(controls))));
  return controls;
}

function resultButton(result: LineResult, onPress: () => void): HTMLElement {
  const [main, time] = lineResultText(result);
  const button = createDomElement('button', 'cm-result');
  Object.assign(button, { tabIndex: -1, disabled: result.moment === null, title: EDITOR_TEXT.goToResult });
  Object.assign(button.dataset, { result: main, time });

  // The focus and the caret stay where they are.
  button.addEventListener('mousedown', (event) => event.preventDefault());
  button.addEventListener('click', onPress);
  return button;
}

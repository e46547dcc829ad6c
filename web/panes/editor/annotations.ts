/**
 * The editor's inline annotations: errors below their lines, each script line's result and on/off checkbox, and the lines that an action
 * added.
 */
import { completionStatus } from '@codemirror/autocomplete';
import { linter, type Diagnostic } from '@codemirror/lint';
import { StateEffect, StateField, type Extension, type Range, type Text } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';
import type { ScriptStep } from '../../../src/scenario/steps.ts';
import type { ScenarioCheckResult } from '../../protocol/assist.ts';
import { EDITOR_TEXT, lineResultText } from '../../text/editor.ts';
import { errorBox, errorOffset, Widget, widgetBelowLine } from './error-box.ts';
import { createLineWhy } from './line-why.ts';
import { checkScenarioText, editedRun } from './worker-requests.ts';
import { createDomElement } from './editor-base.ts';

export interface AnnotationEvents {
  readonly onChecked: (checked: ScenarioCheckResult) => void;
  /** `index` counts the errors in the order of their lines. */
  readonly onUseExample: (index: number) => void;
  readonly onToggle: (step: ScriptStep) => void;
}

/** Highlights the line at this offset, which a checkbox or an action changed, until the next change. */
export const markChangedLine = StateEffect.define<number>();
const setCheckResult = StateEffect.define<ScenarioCheckResult>();

export function annotationExtension(events: AnnotationEvents): Extension {
  const field = (draw: (checked: ScenarioCheckResult, doc: Text) => DecorationSet | null) =>
    StateField.define<DecorationSet>({
      create: () => Decoration.none,
      update: (drawn, { effects, changes, newDoc }) => {
        const checked = effects.find((effect) => effect.is(setCheckResult));
        return (checked === undefined ? null : draw(checked.value, newDoc)) ?? drawn.map(changes);
      },
    });
  const errors = field((checked, doc) =>
    Decoration.set(
      checked.errors.map((error, i) => errorBox(error, doc, () => events.onUseExample(i))),
      true,
    ),
  );
  // While the text has an error, the results of the last valid text stay.
  const results = field((checked, doc) => (checked.errors.length === 0 ? Decoration.set(resultMarks(checked, doc, events), true) : null));
  return [
    errors,
    results,
    changedLineField,
    EditorView.decorations.from(results),
    // Don't report a word as an error while it's still being completed.
    EditorView.decorations.compute([errors, 'selection'], (state) => {
      const { to } = state.doc.lineAt(state.selection.main.head);
      return completionStatus(state) === 'active' ? state.field(errors).update({ filter: (at) => at !== to }) : state.field(errors);
    }),
    linter((view) => check(view, events), { delay: 300, tooltipFilter: () => [] }),
  ];
}

const changedLineField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (lines, { docChanged, effects, newDoc }) => {
    const fresh = effects.find((effect) => effect.is(markChangedLine));
    if (fresh !== undefined) return Decoration.set(Decoration.line({ class: 'cm-fresh' }).range(newDoc.lineAt(fresh.value).from));
    return docChanged ? Decoration.none : lines;
  },
  provide: (field) => EditorView.decorations.from(field),
});

async function check(view: EditorView, { onChecked }: AnnotationEvents): Promise<Diagnostic[]> {
  const { doc } = view.state;
  const checked = await checkScenarioText(doc.toString());
  if (checked === null || view.state.doc !== doc) return [];
  view.dispatch({ effects: setCheckResult.of(checked) });
  onChecked(checked);
  return checked.errors.map((error) => {
    const from = errorOffset(error, doc);
    const rest = doc.sliceString(from, doc.lineAt(from).to);
    const { length } = /^[\w.-]+(?=:)|^[^}\]#]*[^}\]#\s]/.exec(rest)?.[0] ?? rest;
    return { from, to: from + length, severity: 'error', message: error.message };
  });
}

function resultMarks({ steps, results }: ScenarioCheckResult, doc: Text, { onToggle }: AnnotationEvents): Range<Decoration>[] {
  const stepAt = new Map(steps.map((step) => [doc.lineAt(step.from).number, step]));
  const resultAt = new Map(results.map((result) => [result.line, result]));
  const lines = [...new Set([...stepAt.keys(), ...resultAt.keys()])].filter((number) => number >= 1 && number <= doc.lines);
  return lines.flatMap((number) => {
    const { from, to } = doc.line(number);
    const step = stepAt.get(number);
    const result = resultAt.get(number);
    const { problem = '', warning = '' } = result ?? {};
    const text = result === undefined ? '' : lineResultText(result);
    const widget = new Widget([text, step?.section, step?.index, step?.isOn, step?.text], () => lineEndControls(text, step, onToggle));
    return [
      Decoration.widget({ widget, side: 1 }).range(to),
      ...(step?.isOn === false ? [Decoration.line({ class: 'cm-off' }).range(from)] : []),
      ...(problem === '' ? [] : [failureNotice(problem, number, doc)]),
      ...(warning === ''
        ? []
        : [widgetBelowLine(to, doc, warning, () => createDomElement('span', 'cm-warning', EDITOR_TEXT.warning(warning)))]),
    ];
  });
}

/** Any edit can change the answer to Why?, so the whole run is part of the key. */
function failureNotice(problem: string, line: number, doc: Text): Range<Decoration> {
  const text = doc.toString();
  return widgetBelowLine(doc.line(line).to, doc, [problem, editedRun(text)], () =>
    createDomElement('div', '', createDomElement('span', '', EDITOR_TEXT.unmet(problem)), createLineWhy(text, line)),
  );
}

function lineEndControls(result: string, step: ScriptStep | undefined, onToggle: AnnotationEvents['onToggle']): HTMLElement {
  const box = createDomElement('input', '');
  Object.assign(box, {
    type: 'checkbox',
    checked: step?.isOn ?? true,
    tabIndex: -1,
    title: EDITOR_TEXT.toggle,
    ariaLabel: step?.text ?? '',
  });
  if (step === undefined || step.toggle === null) box.style.visibility = 'hidden';
  else box.addEventListener('change', () => onToggle(step));
  const made = createDomElement('span', 'cm-step', box);
  made.dataset['result'] = result;
  return made;
}

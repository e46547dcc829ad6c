/** The labs' editor, with the errors of the last hunt at their lines. */
import { isolateHistory } from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { StateEffect, StateField, type Text } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';
import { errorBox } from '../../panes/editor/error-box.ts';
import { completeDeclarations, mountStoredProgram, openProgramView } from '../../panes/editor/stored-program.ts';
import { CHANGE_TEXT } from '../../text/change.ts';
import type { CodeNote } from '../../worker/jobs/check-change.ts';
import { CHANGE_PROGRAM, EDITABLE_RULES, withRule, type EditableRule } from './change-texts.ts';
import type { HuntViewState } from './hunt-store.ts';

const setNotes = StateEffect.define<readonly CodeNote[]>();

const noteField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (drawn, { effects, docChanged, newDoc }) => {
    const notes = effects.find((effect) => effect.is(setNotes))?.value;
    if (notes !== undefined) return drawNotes(notes, newDoc);
    return docChanged ? Decoration.none : drawn;
  },
  provide: (field) => EditorView.decorations.from(field),
});

export function mountChangeEditor(onRun: () => void): (root: ShadowRoot) => () => void {
  return (root) =>
    mountStoredProgram(CHANGE_PROGRAM, root, {
      label: CHANGE_TEXT.editor,
      onRun,
      completions: [completeDeclarations(EDITABLE_RULES.map(({ code }) => code).join(''))],
      extensions: [javascript({ typescript: true }), noteField],
    });
}

/** Does nothing if the code has been edited since, because the lines may have moved. */
export function showCodeNotes({ source, notes }: HuntViewState['codeNotes']): void {
  const view = openProgramView();
  if (view === null || (notes.length > 0 && view.state.doc.toString() !== source)) return;

  const { doc } = view.state;
  const placed = notes.filter(({ line }) => line >= 1 && line <= doc.lines);
  const scrolls = placed
    .slice(-1)
    .map(({ line }) => EditorView.scrollIntoView(doc.line(line).from, { y: 'nearest', yMargin: 80 }));
  view.dispatch({ effects: [setNotes.of(placed), ...scrolls] });
}

export function addRule(rule: EditableRule): void {
  const view = openProgramView();
  if (view === null) return;

  const { text, at } = withRule(view.state.doc.toString(), rule);
  const lineEnd = at + text.slice(at).search(/$/m);
  view.dispatch({
    changes: { from: 0, to: view.state.doc.length, insert: text },
    selection: { anchor: lineEnd },
    effects: EditorView.scrollIntoView(lineEnd, { y: 'nearest', yMargin: 80 }),
    annotations: isolateHistory.of('full'),
  });
}

function drawNotes(notes: readonly CodeNote[], doc: Text): DecorationSet {
  const boxes = notes.map(({ line, message, isError }) =>
    errorBox(
      { line, column: 1, message: isError ? message : CHANGE_TEXT.warning(message), choices: [], example: null },
      doc,
    ),
  );
  return Decoration.set(boxes, true);
}

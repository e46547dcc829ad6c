/**
 * Marks a file's first syntax error while the user types. It uses the grader's parsers, so it never rejects a file that
 * the grader accepts.
 */
import { linter, type Diagnostic } from '@codemirror/lint';
import { StateEffect, StateField, type Extension } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';
import { InputError } from '../../../src/scenario/input-error.ts';
import { readYaml } from '../../../src/scenario/yaml-text.ts';
import { errorBox, errorOffset } from './error-box.ts';

/** Half-typed code is rarely valid, so the check waits for a pause. */
const DELAY_MS = 750;

const setBox = StateEffect.define<DecorationSet>();

const boxField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (box, { effects, changes }) => effects.find((effect) => effect.is(setBox))?.value ?? box.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});

export function markSyntaxErrors(file: string): Extension {
  return [boxField, linter((view) => check(view, file), { delay: DELAY_MS, tooltipFilter: () => [] })];
}

async function check(view: EditorView, file: string): Promise<Diagnostic[]> {
  const { doc } = view.state;
  const error = await findSyntaxError(doc.toString(), file);
  if (view.state.doc !== doc) return [];

  if (error === null) {
    view.dispatch({ effects: setBox.of(Decoration.none) });
    return [];
  }

  const { place, what: message, choices, example } = error;
  const pasteExample = (): void => {
    if (example !== null && view.state.doc === doc) view.dispatch({ changes: example });
  };

  // An equal box would keep its element, whose button edits the older text.
  if (example !== null) view.dispatch({ effects: setBox.of(Decoration.none) });
  view.dispatch({
    effects: setBox.of(Decoration.set(errorBox({ ...place, message, choices, example }, doc, pasteExample))),
  });

  const from = errorOffset(place, doc);
  return [{ from, to: doc.lineAt(from).to, severity: 'error', message }];
}

async function findSyntaxError(source: string, file: string): Promise<InputError | null> {
  const parse = file.endsWith('.yaml')
    ? readYaml
    : (await import('../../../src/library/sandbox/strip-types.ts')).stripTypes;
  try {
    parse(source, file);
    return null;
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

/**
 * The editor for a program that's stored in the browser: a student's for a lab, or a change to Zab. Only one is open at
 * a time.
 */
import { autocompletion, type Completion, type CompletionSource } from '@codemirror/autocomplete';
import { isolateHistory } from '@codemirror/commands';
import { EditorState, type Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import {
  findReplacedText,
  isSameText,
  loadProgram,
  saveProgram,
  switchProgram,
  type StoredProgram,
} from '../../store/saved-program.ts';
import { workStore } from '../../store/saved-work.ts';
import { baseExtensions, createDomElement, replaceEditorState } from './editor-base.ts';
import { errorOffset } from './error-box.ts';
import { markedLine, setMarkedLine } from './marked-line.ts';
import { resumeEditor } from './resumed-editor.ts';

interface ProgramEditorOptions {
  readonly label: string;
  readonly onRun: () => void;
  readonly completions: readonly CompletionSource[];
  readonly extensions: Extension;
}

let editor: { readonly view: EditorView; readonly extensions: Extension } | null = null;

export const openProgramView = (): EditorView | null => editor?.view ?? null;

/** Whether a given text has replaced the user's own. The component also renders after every edit. */
export function useCanUndoReset(program: StoredProgram): boolean {
  workStore.use();
  return findReplacedText(program) !== null;
}

/** Replaces the program, and returns whether it differed. This is an ordinary edit, so the editor's own Undo works too. */
export function resetProgram(program: StoredProgram, given = program.starter): boolean {
  if (editor === null || isSameText(loadProgram(program), given)) return false;
  const { view } = editor;
  const insert = view.state.toText(given);
  switchProgram(program, insert.toString(), true);
  view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert }, annotations: isolateHistory.of('full') });
  return true;
}

/** Starts over, or undoes that. */
export function toggleReset(program: StoredProgram): void {
  const replaced = findReplacedText(program);
  if (replaced === null) resetProgram(program);
  else openVersion(program, replaced);
  editor?.view.focus();
}

/** The editor gets a new undo history, because the old one leads to another version's texts. */
export function openVersion(program: StoredProgram, text: string): void {
  switchProgram(program, text, false);
  if (editor !== null) {
    replaceEditorState(editor.view, EditorState.create({ doc: text, extensions: editor.extensions }));
  }
}

/** Puts the cursor at a place, or as near to it as the text allows. */
export function revealInProgram(place: { readonly line: number; readonly column: number }): void {
  if (editor === null) return;
  const { view } = editor;
  const anchor = errorOffset(place, view.state.doc);

  view.dom.scrollIntoView({ block: 'nearest' });
  view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'nearest', yMargin: 100 }) });
  view.focus();
}

/** Marks a line and scrolls to it, or removes the mark. The cursor and the focus stay. */
export function markInProgram(line: number | null): void {
  if (editor === null) return;
  const { view } = editor;
  if (line === null) return view.dispatch({ effects: setMarkedLine.of(null) });

  const { from } = view.state.doc.line(Math.min(line, view.state.doc.lines));
  view.dispatch({ effects: [setMarkedLine.of(from), EditorView.scrollIntoView(from, { y: 'nearest', yMargin: 100 })] });
}

/** Scrolls to an exported function, unless the user has already chosen a place. The page and the focus stay. */
export function scrollToFunction(name: string): void {
  if (editor === null) return;
  const { view } = editor;
  if (view.state.selection.main.head > 0 || view.scrollDOM.scrollTop > 0) return;

  const declarations = [...view.state.doc.toString().matchAll(/^export (?:async )?function\*? (\w+)/gm)];
  const found = declarations.find((each) => each[1] === name);
  if (found !== undefined) {
    view.scrollDOM.scrollTop = view.lineBlockAt(found.index).top - view.scrollDOM.clientHeight / 3;
  }
}

export function mountStoredProgram(
  program: StoredProgram,
  root: ShadowRoot,
  options: ProgramEditorOptions,
): () => void {
  const extensions = [
    baseExtensions(options.label, options.onRun),
    options.extensions,
    markedLine,
    autocompletion({ icons: false, positionInfo: () => ({}), override: options.completions }),
    EditorView.updateListener.of(({ docChanged, state }) => {
      if (docChanged) saveProgram(program.name, state.doc.toString());
    }),
  ];
  const { view, close } = resumeEditor(program, root, extensions);
  editor = { view, extensions };
  return close;
}

/** Completes the declarations in `source`, each with its comment. */
export function completeDeclarations(source: string): CompletionSource {
  const declared =
    /(?:\/\*\* (.*?) \*\/\s*)?(?:readonly(?= \w+\??:)|export (?:const|function|interface|type)) (\w+)\??(.*)/g;
  const known = new Map<string, Completion>();
  for (const [, info = '', label = '', type = ''] of joinWrappedLines(source).matchAll(declared)) {
    if (!known.has(label)) {
      known.set(label, {
        label,
        detail: type.replace(/[;{=].*$/, '').trim(),
        ...(info === '' ? {} : { info: () => createDomElement('div', 'cm-help', info) }),
      });
    }
  }

  const options = [...known.values()];
  return (context) => {
    const word = context.matchBefore(/[\w$]+/);
    return word === null && !context.explicit
      ? null
      : { from: word?.from ?? context.pos, options, validFor: /^[\w$]*$/ };
  };
}

/** Puts each comment and each list of parameters on one line. */
function joinWrappedLines(source: string): string {
  return source
    .replaceAll(/\/\*\*[^]*?\*\//g, (comment) => comment.replaceAll(/\s*\n\s*(?:\* )?/g, ' '))
    .replaceAll(/\(\n([^()]*)\)/g, (_, parameters: string) => `(${parameters.trim().replaceAll(/\s+/g, ' ')})`);
}

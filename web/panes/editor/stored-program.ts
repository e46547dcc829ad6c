/** The editor for a program that's stored in the browser: a student's for a lab, or a change to Zab. Only one is open at a time. */
import { autocompletion, type Completion, type CompletionSource } from '@codemirror/autocomplete';
import { isolateHistory } from '@codemirror/commands';
import { EditorState, type Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { createStore } from '../../browser/create-store.ts';
import { readLabProgram, saveLabProgram } from '../../store/lab-programs.ts';
import { baseExtensions, createDomElement } from './editor-base.ts';

export interface StoredProgram {
  readonly name: string;
  readonly starter: string;
  /** Other texts that the user didn't write, so replacing one loses nothing. */
  readonly examples?: readonly string[];
}

interface ProgramEditorOptions {
  readonly label: string;
  readonly onRun: () => void;
  readonly completions: readonly CompletionSource[];
  readonly extensions: Extension;
}

let view: EditorView | null = null;
/** Whether the open editor holds a given text, and that has replaced the user's own. */
const editor = createStore({ canUndoReset: false });
export const useEditor = editor.use;

export const openProgramView = (): EditorView | null => view;

export function loadProgram({ name, starter }: StoredProgram): string {
  return readLabProgram(name) ?? starter;
}

/** Replaces the program, and returns whether it differed. The user's own is stored, so that it can be restored even after a reload. */
export function resetProgram(program: StoredProgram, given = program.starter): boolean {
  const text = view?.state.doc.toString() ?? '';
  if (isSame(text, given)) return false;
  if (!isGiven(program, text)) saveLabProgram(program.name, text, 'discarded-lab');
  if (!isGiven(program, given)) saveLabProgram(program.name, given, 'given-lab');
  replaceProgram(given);
  return true;
}

/** Starts over, or undoes that. */
export function toggleReset(program: StoredProgram): void {
  if (editor.get().canUndoReset) replaceProgram(readLabProgram(program.name, 'discarded-lab') ?? '');
  else resetProgram(program);
  view?.focus();
}

export function mountStoredProgram(program: StoredProgram, root: ShadowRoot, options: ProgramEditorOptions): () => void {
  const extensions = [
    baseExtensions(options.label, options.onRun),
    options.extensions,
    autocompletion({ icons: false, positionInfo: () => ({}), override: options.completions }),
    EditorView.updateListener.of(({ docChanged, state }) => {
      if (!docChanged) return;
      saveLabProgram(program.name, state.doc.toString());
      updateEditorState(program, state.doc.toString());
    }),
  ];
  const own = new EditorView({ state: EditorState.create({ doc: loadProgram(program), extensions }), root, parent: root });
  view = own;
  updateEditorState(program, own.state.doc.toString());
  return () => own.destroy();
}

/** Completes the declarations in `source`, each with its comment. */
export function completeDeclarations(source: string): CompletionSource {
  const declared = /(?:\/\*\* (.*?) \*\/\s*)?(?:readonly|export (?:const|function|interface|type)) (\w+)\??(.*)/g;
  const known = new Map<string, Completion>();
  for (const [, info = '', label = '', type = ''] of source.matchAll(declared))
    if (!known.has(label))
      known.set(label, {
        label,
        detail: type.replace(/[;{=].*$/, '').trim(),
        ...(info === '' ? {} : { info: () => createDomElement('div', 'cm-help', info) }),
      });
  const options = [...known.values()];
  return (context) => {
    const word = context.matchBefore(/[\w$]+/);
    return word === null && !context.explicit ? null : { from: word?.from ?? context.pos, options, validFor: /^[\w$]*$/ };
  };
}

/** This is an ordinary edit, so the editor's own Undo works too. */
function replaceProgram(text: string): void {
  view?.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text }, annotations: isolateHistory.of('full') });
}

const isSame = (text: string, given: string): boolean => text === given.replaceAll('\r\n', '\n');

function isGiven({ name, starter, examples = [] }: StoredProgram, text: string): boolean {
  return [starter, readLabProgram(name, 'given-lab') ?? starter, ...examples].some((given) => isSame(text, given));
}

function updateEditorState(program: StoredProgram, text: string): void {
  editor.set({ canUndoReset: isGiven(program, text) && readLabProgram(program.name, 'discarded-lab') !== null });
}

/** The student's program for each lab, stored in the browser, and its editor with completions for the lab's interface. */
import { autocompletion, type Completion } from '@codemirror/autocomplete';
import { isolateHistory } from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { yaml } from '@codemirror/lang-yaml';
import { EditorState } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import type { LoadedLab } from '../../../src/lab/directory/load.ts';
import { isApplicationLab, starterFileName, submissionFileName } from '../../../src/lab/lab.ts';
import { createStore } from '../../browser/create-store.ts';
import { readLabProgram, rememberOpenLab, saveLabProgram } from '../../store/lab-programs.ts';
import { baseExtensions, createDomElement } from '../../panes/editor/editor-base.ts';
import { LABS_TEXT } from '../../text/labs.ts';
import { completeClient } from '../../panes/code/client-completion.ts';

const starterOf = (lab: LoadedLab): string => lab.files[starterFileName(lab)] ?? '';

let view: EditorView | null = null;
/** Whether the open editor holds the starter, and Start over has replaced something else with it. */
const editor = createStore({ canUndoReset: false });
export const useEditor = editor.use;

export function loadProgram(lab: LoadedLab): string {
  return readLabProgram(lab.name) ?? starterOf(lab);
}

/** Replaces the program with the starter. The old one is stored, so that it can be restored even after a reload. */
export function resetProgram(lab: LoadedLab): void {
  const program = view?.state.doc.toString() ?? '';
  if (isStarter(lab, program)) return;
  saveLabProgram(lab.name, program, 'discarded-lab');
  replaceProgram(starterOf(lab));
}

export function undoReset(lab: LoadedLab): void {
  replaceProgram(readLabProgram(lab.name, 'discarded-lab') ?? '');
}

/** This is an ordinary edit, so the editor's own Undo works too. */
function replaceProgram(text: string): void {
  view?.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text }, annotations: isolateHistory.of('full') });
  view?.focus();
}

const isStarter = (lab: LoadedLab, program: string): boolean => program === starterOf(lab).replaceAll('\r\n', '\n');

function updateEditorState(lab: LoadedLab, program: string): void {
  editor.set({ canUndoReset: isStarter(lab, program) && readLabProgram(lab.name, 'discarded-lab') !== null });
}

export function mountProgramEditor(lab: LoadedLab, onRun: () => void): (root: ShadowRoot) => () => void {
  return (root) => {
    const state = EditorState.create({ doc: loadProgram(lab), extensions: editorExtensions(lab, onRun) });
    const own = new EditorView({ state, root, parent: root });
    view = own;
    rememberOpenLab({ name: lab.name, file: submissionFileName(lab), starter: starterOf(lab) });
    updateEditorState(lab, state.doc.toString());
    return () => own.destroy();
  };
}

function editorExtensions(lab: LoadedLab, onRun: () => void) {
  const options = starterCompletions(starterOf(lab));
  return [
    baseExtensions(LABS_TEXT.editor, onRun),
    starterFileName(lab).endsWith('.ts') ? javascript({ typescript: true }) : yaml(),
    autocompletion({
      icons: false,
      positionInfo: () => ({}),
      override: [
        ...(isApplicationLab(lab) ? [completeClient] : []),
        (context) => {
          const word = context.matchBefore(/[\w$]+/);
          return word === null && !context.explicit ? null : { from: word?.from ?? context.pos, options, validFor: /^[\w$]*$/ };
        },
      ],
    }),
    EditorView.updateListener.of(({ docChanged, state }) => {
      if (!docChanged) return;
      saveLabProgram(lab.name, state.doc.toString());
      updateEditorState(lab, state.doc.toString());
    }),
  ];
}

/** Completions for the declarations in the starter file, each with its comment. */
function starterCompletions(starter: string): Completion[] {
  const declared = /(?:\/\*\* (.*?) \*\/\s*)?(?:readonly|export (?:const|function|interface|type)) (\w+)\??(.*)/g;
  const known = new Map<string, Completion>();
  for (const [, info = '', label = '', type = ''] of starter.matchAll(declared))
    if (!known.has(label))
      known.set(label, {
        label,
        detail: type.replace(/[;{=].*$/, '').trim(),
        ...(info === '' ? {} : { info: () => createDomElement('div', 'cm-help', info) }),
      });
  return [...known.values()];
}

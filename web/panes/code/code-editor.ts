/**
 * An editor for several source files, with labeled lines. Each file keeps its selection and its undo history while it's
 * out of view.
 */
import { autocompletion, type CompletionSource } from '@codemirror/autocomplete';
import { javascript, localCompletionSource } from '@codemirror/lang-javascript';
import { yaml } from '@codemirror/lang-yaml';
import { Compartment, EditorState, type Extension } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import { CODE_TEXT } from '../../text/code.ts';
import { baseExtensions, replaceEditorState } from '../editor/editor-base.ts';

export interface LineMark {
  readonly line: number;
  readonly label: string;
  readonly title: string;
  readonly isBad: boolean;
}

export interface ShownFile {
  readonly name: string;
  readonly source: string;
  /** Null for a file that can't be edited. */
  readonly onChange: ((source: string) => void) | null;
}

export class CodeEditor {
  readonly #states = new Map<string, EditorState>();
  readonly #marks = new Compartment();
  readonly #readOnly = new Compartment();
  readonly #label: string;
  readonly replay: () => void;
  readonly #complete: CompletionSource;
  #view: EditorView | null = null;
  #file: ShownFile | null = null;

  constructor(replay: () => void, complete: CompletionSource, label: string = CODE_TEXT.editor) {
    this.replay = replay;
    this.#label = label;
    this.#complete = complete;
  }

  readonly mount = (root: ShadowRoot): (() => void) => {
    const view = new EditorView({ root, parent: root });
    this.#view = view;
    return () => view.destroy();
  };

  show(file: ShownFile): void {
    this.#file = file;
    const state = this.#states.get(file.name) ?? this.#createState(file);
    this.#states.set(file.name, state);
    if (this.#view !== null && this.#view.state !== state) replaceEditorState(this.#view, state);
    const effects = this.#readOnly.reconfigure(EditorState.readOnly.of(file.onChange === null));

    // A scenario doesn't keep the blank lines at a file's end, but the user may be about to type there.
    const isSame = state.doc.toString().trimEnd() === file.source.trimEnd();
    this.#view?.dispatch({ effects, changes: isSame ? [] : { from: 0, to: state.doc.length, insert: file.source } });
  }

  mark(marks: readonly LineMark[]): void {
    const decorations = EditorView.decorations.compute(['doc'], ({ doc }) => {
      const ranges = marks
        .filter(({ line }) => line >= 1 && line <= doc.lines)
        .map((mark) => decorate(mark).range(doc.line(mark.line).from));
      return Decoration.set(ranges, true);
    });
    this.#view?.dispatch({ effects: this.#marks.reconfigure(decorations) });
  }

  reveal(line: number): void {
    const doc = this.#view?.state.doc;
    if (doc === undefined || line < 1 || line > doc.lines) return;
    this.#view?.dispatch({ effects: EditorView.scrollIntoView(doc.line(line).from, { y: 'center' }) });
  }

  #createState({ name, source }: ShownFile): EditorState {
    const extensions = [
      baseExtensions(this.#label, this.replay),
      languageOf(name),
      this.#readOnly.of([]),
      autocompletion({ icons: false, positionInfo: () => ({}), override: [this.#complete, localCompletionSource] }),
      EditorView.editorAttributes.of({ class: 'cm-program' }),
      this.#marks.of([]),
      EditorView.updateListener.of(({ state, docChanged }) => {
        this.#states.set(name, state);
        if (docChanged && state.doc.toString() !== this.#file?.source) this.#file?.onChange?.(state.doc.toString());
      }),
    ];
    return EditorState.create({ doc: source, extensions });
  }
}

function languageOf(file: string): Extension {
  if (file.endsWith('.py')) return [];
  return file.endsWith('.yaml') ? yaml() : javascript({ typescript: true });
}

function decorate({ label, title, isBad }: LineMark): Decoration {
  return Decoration.line({
    class: isBad ? 'cm-failed' : 'cm-waiting',
    attributes: { title, ...(label !== '' && { 'data-who': label }) },
  });
}

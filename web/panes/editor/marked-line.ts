/** Marks one line of an editor, whether or not it has the focus. The mark follows its line through edits. */
import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';

/** Takes the offset at which the line starts, or null to remove the mark. */
export const setMarkedLine = StateEffect.define<number | null>();

const MARK = Decoration.line({ class: 'cm-marked' });

export const markedLine = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (marks, { effects, changes }) => {
    const effect = effects.find((each) => each.is(setMarkedLine));
    if (effect === undefined) return marks.map(changes);
    return effect.value === null ? Decoration.none : Decoration.set(MARK.range(effect.value));
  },
  provide: (field) => EditorView.decorations.from(field),
});

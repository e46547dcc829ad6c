/** The student's program for each lab, and its editor with completions for the lab's interface. */
import { javascript } from '@codemirror/lang-javascript';
import { yaml } from '@codemirror/lang-yaml';
import { EditorView } from '@codemirror/view';
import type { LoadedLab } from '../../../src/lab/directory/load.ts';
import { isApplicationLab, starterFileName, submissionFileName } from '../../../src/lab/lab.ts';
import { saveLabVisit } from '../../store/course.ts';
import { rememberOpenLab, type StoredProgram } from '../../store/saved-program.ts';
import { completeDeclarations, mountStoredProgram } from '../../panes/editor/stored-program.ts';
import { markSyntaxErrors } from '../../panes/editor/syntax-errors.ts';
import { LABS_TEXT } from '../../text/labs.ts';
import { completeClient } from '../../panes/code/client-completion.ts';

export function programOf(lab: LoadedLab): StoredProgram {
  return { name: lab.name, starter: lab.files[starterFileName(lab)] ?? '' };
}

export function mountProgramEditor(lab: LoadedLab, onRun: () => void): (root: ShadowRoot) => () => void {
  const program = programOf(lab);
  return (root) => {
    rememberOpenLab({ ...program, file: submissionFileName(lab) });
    return mountStoredProgram(program, root, {
      label: LABS_TEXT.editor,
      onRun,
      completions: [...(isApplicationLab(lab) ? [completeClient] : []), completeDeclarations(program.starter)],
      extensions: [
        starterFileName(lab).endsWith('.ts') ? javascript({ typescript: true }) : yaml(),
        markSyntaxErrors(submissionFileName(lab)),
        EditorView.updateListener.of(({ docChanged }) => docChanged && saveLabVisit(lab.name)),
      ],
    });
  };
}

/** Text in which each place in the open lab's files, such as `sync.ts:34:5`, leads to its line. */
import type { ReactElement } from 'react';
import { submissionFileName } from '../../../src/lab/lab.ts';
import type { SourceLocation } from '../../../src/scenario/input-error.ts';
import { revealInProgram } from '../../panes/editor/stored-program.ts';
import { loadProgram } from '../../store/saved-program.ts';
import { givenFileNames, showGivenFile } from './given-files.ts';
import { useGrading } from './grading.ts';
import { followLine, splitAtPlaces } from './places.ts';
import { programOf } from './program.ts';
import { useLab } from './selected-lab.ts';

export function LinkedPlaces({ text }: { readonly text: string }): ReactElement {
  const lab = useLab();
  const { grade, problem } = useGrading();
  if (lab === undefined) return <>{text}</>;

  const reveal = ({ file, line, column }: SourceLocation): void => {
    if (file !== submissionFileName(lab)) return showGivenFile(lab, file, line);
    const isFromGrade = grade?.name === lab.name && !problem.includes(text);
    revealInProgram({ line: isFromGrade ? followLine(line, grade.source, loadProgram(programOf(lab))) : line, column });
  };

  const parts = splitAtPlaces(text, [submissionFileName(lab), ...givenFileNames(lab)]).map(
    ({ offset, text: part, place }) =>
      place === null ? (
        part
      ) : (
        <button key={offset} type="button" className="link lab-place" onClick={() => reveal(place)}>
          {part}
        </button>
      ),
  );

  return <>{parts}</>;
}

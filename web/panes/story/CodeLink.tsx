/** The line of the program behind the current step. */
import { useMemo, type ReactElement } from 'react';
import { HELPERS_FILE, HELPERS_SOURCE } from '../../../src/library/sandbox/package-files.ts';
import type { SourceLine } from '../../../src/programs/program.ts';
import { readProgramFiles } from '../../../src/scenario/programs/embed.ts';
import { sourceLineText } from '../../../src/text/narration/programs.ts';
import { isEmbedded } from '../../store/embed.ts';
import { useStore } from '../../store/store.ts';
import { showStepLine } from '../code/step-line.ts';

export function CodeLink({ place: { file, line } }: { readonly place: SourceLine }): ReactElement {
  const text = useStore(({ scenario }) => scenario.text);
  const files = useMemo(() => readProgramFiles(text), [text]);
  const source = file === HELPERS_FILE ? HELPERS_SOURCE : files[file];
  return (
    <p className="story-code">
      <button type="button" className="link" disabled={!isEmbedded('code')} onClick={showStepLine}>
        {sourceLineText({ file, line })}
      </button>
      <code>{source?.split('\n')[line - 1]?.trim()}</code>
    </p>
  );
}

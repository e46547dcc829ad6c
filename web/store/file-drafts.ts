/**
 * Migrates 0.5's drafts of programs. It kept each edited file under the name and content of the file that the edit
 * started from.
 */
import { hashString } from '../../src/base/hash.ts';
import { readProgramFiles, withAddedFile, withEditedFiles } from '../../src/scenario/programs/embed.ts';

export type FileDrafts = Readonly<Record<string, unknown>>;

/** In 0.5, the built-in applications imported their helpers from this file. */
const HELPERS_FILE = 'session.ts';
const HELPERS_IMPORT = /^(import \{ (?:eachSession|own)\b.* from )'zablab'/gm;

/** Returns the scenario with the drafts that belong to it, and the remaining drafts. */
export function applyFileDrafts(
  scenario: string,
  drafts: FileDrafts,
): { readonly text: string; readonly rest: FileDrafts } {
  const rest = new Map(Object.entries(drafts));
  const take = (key = ''): string | undefined => {
    const source = rest.get(key);
    rest.delete(key);
    return typeof source === 'string' ? source : undefined;
  };

  let text = scenario;
  for (const [file, source] of Object.entries(readProgramFiles(scenario))) {
    const before = source.replace(HELPERS_IMPORT, `$1'./${HELPERS_FILE}'`);
    const edited = take(`${file} ${hashString(before)}`) ?? before;
    const helpers =
      before === source ? undefined : take([...rest.keys()].find((key) => key.startsWith(`${HELPERS_FILE} `)));
    if (helpers !== undefined) text = withAddedFile(text, HELPERS_FILE, helpers);
    const lacksHelpers = before !== source && helpers === undefined;
    text = withEditedFiles(text, { [file]: lacksHelpers ? edited.replaceAll(`./${HELPERS_FILE}`, 'zablab') : edited });
  }

  return { text, rest: Object.fromEntries(rest) };
}

/** Follows a scenario, its programs, and its bugs' files through their saves. */

import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { FILE_ADDRESS, type FollowedContent, type FollowedFile } from '../../scenario/followed-file.ts';
import { InputError } from '../../scenario/input-error.ts';
import { decodeTextFile } from '../../scenario/share/decode-text.ts';
import { modificationFingerprint } from '../io/file-changes.ts';
import { isLink } from '../io/link.ts';
import { listMistakes } from '../io/mistakes.ts';
import { describeInputError } from '../io/scenario-code.ts';
import { statOf } from '../io/scenario-files.ts';
import { readFileWithLimit } from '../io/scenario-input.ts';
import type { Terminal } from '../io/terminal.ts';
import { addToPage, makeHandler, type FollowRoute } from './follow-route.ts';
import { listBugFiles, readFollowedContent, type FollowRequest } from './followed-content.ts';
import { reportSaves } from './save-report.ts';

const EXCERPT_LENGTH_MAX = 200;

/**
 * Throws InputError if there's nothing to follow, or a flag is wrong. A mistake in the file itself is for the page to
 * show.
 */
export async function followScenario(request: FollowRequest, terminal: Terminal): Promise<FollowRoute> {
  const { named, flags } = request;
  const hasFile = statOf(named)?.isFile() === true;
  const paths = [
    ...(statOf(named) === undefined ? [] : [named]),
    ...(flags.program ?? []),
    ...listBugFiles(flags).map(({ file }) => file),
  ];

  const name = named === '-' || isLink(named) ? 'scenario' : basename(named);

  // Stdin can be read only once.
  let stdin: Promise<Uint8Array> | null = null;
  const rereading: Terminal = { ...terminal, readStdin: (limitOf) => (stdin ??= terminal.readStdin(limitOf)) };

  const revisionNow = (): string => createHash('sha256').update(modificationFingerprint(paths)).digest('hex');
  let reported = '';
  await readFollowedContent(request, false, rereading).catch((error: unknown) => {
    if (!(error instanceof InputError) || !hasFile || error.place.file.startsWith('--')) throw error;
    for (const message of listMistakes(error, rereading)) terminal.err(`zablab: ${message}\n`);
    reported = revisionNow();
  });

  const read = async (revision: string, isFirst: boolean): Promise<FollowedFile> => {
    const content = await readFollowedContent(request, isFirst, rereading).catch((error: unknown) =>
      describeMistake(error, paths, rereading),
    );
    return { name, revision, content };
  };

  return {
    address: FILE_ADDRESS,
    hint: hasFile ? 'each save reruns it' : null,
    addToPage: (html) => addToPage(html, 'scenario'),
    reportSaves: hasFile ? () => reportSaves({ name, request, revisionNow, reported }, rereading) : null,
    handle: makeHandler(revisionNow, read),
  };
}

function describeMistake(error: unknown, paths: readonly string[], terminal: Terminal): FollowedContent {
  if (!(error instanceof InputError)) {
    return { kind: 'mistake', message: `internal error (this is a bug in Zablab): ${String(error)}`, excerpt: '' };
  }

  const { file, line } = error.place;
  const isFollowed = line > 0 && paths.includes(file) && statOf(file)?.isFile() === true;
  const text = isFollowed ? decodeTextFile(readFileWithLimit(file))?.split(/\r\n?|\n/)[line - 1] : undefined;
  const excerpt = text === undefined ? '' : `${line} | ${text.slice(0, EXCERPT_LENGTH_MAX)}`;
  return { kind: 'mistake', message: describeInputError(error, terminal), excerpt };
}

/** Asks `zablab page FILE` for the file that it follows, and says so if the command doesn't answer. */
import { FOLLOWED_FILE, type FollowedKind } from '../../src/scenario/followed-file.ts';
import { FOLLOWED_FILE_TEXT as TEXT } from '../text/followed-file.ts';
import { dismiss, notify } from './notify.ts';

export const POLL_MS = 300;
export const NOTICE = { id: 'followed-file', of: 'page', isAbove: true } as const;

let isUnreachable = false;

/** Resolves to null if the file still has the known revision, or if the command has stopped. */
export async function fetchFollowed<File>(
  kind: FollowedKind,
  known: string | null,
  name = 'the file',
): Promise<File | null> {
  try {
    const response = await fetch(`/${FOLLOWED_FILE}${known === null ? '' : `?known=${known}`}`);
    if (response.status === 403) return reportUnreachable(TEXT.refused, TEXT.howToReach);
    if (!response.ok) throw new Error(response.statusText);

    const file = response.status === 204 ? null : ((await response.json()) as object);
    // The command was started again on this port, with the other kind of file.
    if (file !== null && ('content' in file ? 'scenario' : 'trace') !== kind) throw new Error('another file');

    if (isUnreachable) dismiss('followed-server');
    isUnreachable = false;
    return file as File | null;
  } catch {
    return reportUnreachable(TEXT.stopped(name), TEXT.howToResume);
  }
}

function reportUnreachable(title: string, text: string): null {
  if (!isUnreachable) notify({ ...NOTICE, id: 'followed-server', kind: 'info', title, text, offers: [] });
  isUnreachable = true;
  return null;
}

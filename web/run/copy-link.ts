/** Makes the link to the current moment. */
import { announce } from '../browser/announce.ts';
import { copyText } from '../browser/clipboard.ts';
import { isChaosOn } from '../store/state.ts';
import { getState, update } from '../store/store.ts';
import { COPIED_LABEL } from '../text/page.ts';
import { replaceFragment } from './address-bar.ts';
import { fetchHashes } from './connection.ts';
import { enqueuePaused } from './controller.ts';
import { currentLink } from './current-link.ts';

/** Returns the address of the current moment and writes it to the address bar. */
export async function currentUrl(): Promise<string> {
  const fragment = await enqueuePaused(async () => {
    const { withCheckpointHashes, writeFragment } = await import('../../src/scenario/share/fragment.ts');
    return writeFragment(await withCheckpointHashes(currentLink(), fetchHashes));
  });
  if (fragment === undefined) return currentUrl();

  replaceFragment(fragment);
  return new URL(fragment, location.href).href;
}

/** Copies the link to the clipboard. Share opens if the user has to copy it by hand, or must know that it lacks Chaos. */
export async function copyLink(): Promise<void> {
  const isCopied = await copyText(await currentUrl());
  if (isCopied) announce(COPIED_LABEL);
  if (!isCopied || isChaosOn(getState())) update((draft) => void (draft.popup = 'share'));
}

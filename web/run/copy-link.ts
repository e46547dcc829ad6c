/** Makes the link to the current moment. */
import { copyText } from '../browser/clipboard.ts';
import { update } from '../store/store.ts';
import { COPIED_LABEL } from '../text/page.ts';
import { replaceFragment } from './address-bar.ts';
import { sendSideRequest, waitUntilIdle, pause } from './controller.ts';
import { currentLink } from './current-link.ts';

/** Returns the address of the current moment and writes it to the address bar. */
export async function currentUrl(): Promise<string> {
  pause();
  await waitUntilIdle();
  const { withCheckpointHashes, writeFragment } = await import('../../src/scenario/share/fragment.ts');
  const link = await withCheckpointHashes(currentLink(), async (events) => {
    const reply = await sendSideRequest({ type: 'hashes', events });
    return reply.type === 'hashes' ? reply.hashes : [];
  });
  const fragment = await writeFragment(link);
  replaceFragment(fragment);
  return new URL(fragment, location.href).href;
}

/** Copies the link to the clipboard. Without clipboard access, opens the dialog from which the user can copy it by hand. */
export async function copyLink(): Promise<void> {
  const isCopied = await copyText(await currentUrl());
  update((draft) => {
    if (isCopied) draft.announcement = COPIED_LABEL;
    else draft.popup = 'share';
  });
}

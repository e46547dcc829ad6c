/** A browser may delete a site's storage to make room, unless the site has asked to keep it. */
import { EMBEDDED } from './embed.ts';

let hasAsked = false;

/** Call this once there's something to lose, because some browsers ask the user. */
export function requestPersistentStorage(): void {
  // Only secure addresses have this API.
  const canAsk = EMBEDDED === null && 'navigator' in globalThis && 'storage' in navigator;
  if (hasAsked || !canAsk) return;

  hasAsked = true;
  navigator.storage.persist().catch(() => undefined);
}

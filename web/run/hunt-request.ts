/** What the workbench asks of the Hunt page, which handles it once it has loaded. */
import { createStore } from '../browser/create-store.ts';

interface HuntRequest {
  /** Whether to hunt from the open run right away. */
  readonly isPending: boolean;
  /** Code to put in the editor for a change to Zab. */
  readonly change: string | null;
}

export const huntRequestStore = createStore<HuntRequest>({ isPending: false, change: null });

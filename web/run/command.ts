/** A command that the palette can find and run. */
import type { IconName } from '../browser/icons.tsx';

export interface PaletteCommand {
  readonly group: 'fault' | 'go' | 'run' | 'view' | 'open';
  readonly label: string;
  readonly hint?: string;
  /** Other words that find it, such as what other programs call it, or the script verbs that it runs. */
  readonly keywords?: string;
  readonly icon?: IconName;
  /** Its shortcut, as shown to the user. */
  readonly keys?: string;
  readonly run: () => void;
}

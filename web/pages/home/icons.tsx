/** Line icons for the actions on a server, drawn on a 24 by 24 grid. */
import type { ReactElement } from 'react';

const PATHS = {
  kill: 'M6 6l12 12M18 6L6 18',
  unplug: 'M9 3v5M15 3v5M6 8h12v3a6 6 0 0 1-12 0zM12 17v4',
  'cut-off':
    'M6 3.9a2.6 2.6 0 1 0 0 5.2 2.6 2.6 0 1 0 0-5.2M6 14.9a2.6 2.6 0 1 0 0 5.2 2.6 2.6 0 1 0 0-5.2M8.2 8L20 17M8.2 16L20 7',
  wipe: 'M4 15l8-9 7 6-7 8H8zM8.5 10l7 6M14 20h6',
  wake: 'M12 3v8M7.5 6.2a7 7 0 1 0 9 0',
  mend: 'M3 12h6M15 12h6M9 7.5v9M15 7.5v9M9 12h6',
  pause: 'M9 6v12M15 6v12',
  play: 'M8 5l11 7-11 7z',
  again: 'M5 12a7 7 0 1 0 2.2-5M5 4v4.5h4.5',
  more: 'M5 11a1 1 0 1 0 0 2 1 1 0 1 0 0-2M12 11a1 1 0 1 0 0 2 1 1 0 1 0 0-2M19 11a1 1 0 1 0 0 2 1 1 0 1 0 0-2',
  share: 'M12 15V4M8 7.5L12 3.5l4 4M5 12v7h14v-7',
} as const;

export type ActionIconName = keyof typeof PATHS;

export function ActionIcon({ name }: { readonly name: ActionIconName }): ReactElement {
  return (
    <svg className="act-sign" viewBox="0 0 24 24" aria-hidden="true">
      <path d={PATHS[name]} />
    </svg>
  );
}

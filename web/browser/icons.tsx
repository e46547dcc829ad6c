/** Icons, drawn in the text color on a 20 by 20 grid. */
import type { ReactElement } from 'react';

const FILLED_ICONS = {
  play: 'M6 4.2v11.6l9.6-5.8z',
  pause: 'M5.5 4h3v12h-3zM11.5 4h3v12h-3z',
  next: 'M5 4.5v11l6.5-5.5zM12.5 4.5h2v11h-2z',
  previous: 'M15 4.5v11L8.5 10zM5.5 4.5h2v11h-2z',
  nextKeyEvent: 'M3 4.5v11L9.5 10zM10 4.5v11l6.5-5.5z',
  previousKeyEvent: 'M17 4.5v11L10.5 10zM10 4.5v11L3.5 10z',
  again: 'M10 3.2a6.8 6.8 0 1 1-6.6 5.1l1.6.4A5.2 5.2 0 1 0 6.6 6h2.2v1.6H3.6V2.4h1.6v2.8A6.8 6.8 0 0 1 10 3.2z',
  start: 'M4 4.5h2v11H4zM16 4.5v11L7.5 10z',
  nextOf: 'M7 4.5v11L14.5 10z',
  previousOf: 'M13 4.5v11L5.5 10z',
  plus: 'M9.1 4h1.8v5.1H16v1.8h-5.1V16H9.1v-5.1H4V9.1h5.1z',
  minus: 'M4 9.1h12v1.8H4z',
  fit: 'M2.5 4h1.8v12H2.5zM15.7 4h1.8v12h-1.8zM5 10l3.2-3v2.1h3.6V7L15 10l-3.2 3v-2.1H8.2V13z',
  dice: 'M4.5 3h11A1.5 1.5 0 0 1 17 4.5v11a1.5 1.5 0 0 1-1.5 1.5h-11A1.5 1.5 0 0 1 3 15.5v-11A1.5 1.5 0 0 1 4.5 3zM7 5.7a1.3 1.3 0 1 0 0 2.6 1.3 1.3 0 0 0 0-2.6zM13 5.7a1.3 1.3 0 1 0 0 2.6 1.3 1.3 0 0 0 0-2.6zM10 8.7a1.3 1.3 0 1 0 0 2.6 1.3 1.3 0 0 0 0-2.6zM7 11.7a1.3 1.3 0 1 0 0 2.6 1.3 1.3 0 0 0 0-2.6zM13 11.7a1.3 1.3 0 1 0 0 2.6 1.3 1.3 0 0 0 0-2.6z',
  link: 'M8.6 12.8l-1.5 1.5a2.2 2.2 0 0 1-3.1-3.1l2.9-2.9a2.2 2.2 0 0 1 3.1 0l1.1-1.1a3.8 3.8 0 0 0-5.3 0l-2.9 2.9a3.8 3.8 0 0 0 5.3 5.3l1.9-1.9a4 4 0 0 1-1.5-.7zM11.4 7.2l1.5-1.5a2.2 2.2 0 0 1 3.1 3.1l-2.9 2.9a2.2 2.2 0 0 1-3.1 0l-1.1 1.1a3.8 3.8 0 0 0 5.3 0l2.9-2.9a3.8 3.8 0 0 0-5.3-5.3L9.9 6.5a4 4 0 0 1 1.5.7z',
  projector: 'M2.5 3.5h15v10h-6.6v1.6l3 1.9-.8 1.2L10 16.2l-3.1 2-.8-1.2 3-1.9v-1.6H2.5zM4.1 5.1v6.8h11.8V5.1z',
  more: 'M3.2 10a1.8 1.8 0 1 1 3.6 0 1.8 1.8 0 0 1-3.6 0zM8.2 10a1.8 1.8 0 1 1 3.6 0 1.8 1.8 0 0 1-3.6 0zM13.2 10a1.8 1.8 0 1 1 3.6 0 1.8 1.8 0 0 1-3.6 0z',
  down: 'M5 7.2l5 5 5-5 1.3 1.3-6.3 6.3-6.3-6.3z',
  crown: 'M3 15.5L1.8 5.5l4.9 3.8L10 3.5l3.3 5.8 4.9-3.8L17 15.5z',
  find: 'M8.5 2.5a6 6 0 0 1 4.8 9.6l4.3 4.3-1.2 1.2-4.3-4.3A6 6 0 1 1 8.5 2.5zM8.5 4.1a4.4 4.4 0 1 0 0 8.8 4.4 4.4 0 0 0 0-8.8z',
  close: 'M5.6 4.2L10 8.6l4.4-4.4 1.4 1.4L11.4 10l4.4 4.4-1.4 1.4L10 11.4l-4.4 4.4-1.4-1.4L8.6 10 4.2 5.6z',
} as const;

const STROKED_ICONS = {
  arrow: 'M3.5 10h13M11.5 5l5 5-5 5',
  warning: 'M10 3l8 14H2zM10 8.5v4M10 14.7v.1',
  bad: 'M2.5 10a7.5 7.5 0 1 0 15 0 7.5 7.5 0 0 0-15 0M7.4 7.4l5.2 5.2M12.6 7.4l-5.2 5.2',
  bolt: 'M11.5 2L4 11.5h5L8.5 18 16 8.5h-5z',
  check: 'M4 10.5l4 4 8-9',
  clock: 'M2.5 10a7.5 7.5 0 1 0 15 0 7.5 7.5 0 0 0-15 0M10 5.5V10l3 2',
  code: 'M7 5.5L2.5 10 7 14.5M13 5.5l4.5 4.5-4.5 4.5',
  cut: 'M7.5 7.2L17 15M7.5 12.8L17 5M3 5.5a2.5 2.5 0 1 0 5 0 2.5 2.5 0 0 0-5 0M3 14.5a2.5 2.5 0 1 0 5 0 2.5 2.5 0 0 0-5 0',
  disk: 'M3.5 5c0-3 13-3 13 0v10c0 3-13 3-13 0zM3.5 5c0 3 13 3 13 0M3.5 10c0 3 13 3 13 0',
  download: 'M10 3v10M6 9.5l4 4 4-4M4 17h12',
  eye: 'M1.5 10C5 3.5 15 3.5 18.5 10 15 16.5 5 16.5 1.5 10zM8 10a2 2 0 1 0 4 0 2 2 0 0 0-4 0',
  file: 'M5 2.5h6.5l3.5 3.5v11.5H5zM11 2.5V6.5h4',
  flag: 'M5 17.5v-14h10l-2.5 3.5 2.5 3.5H5',
  help: 'M2.5 10a7.5 7.5 0 1 0 15 0 7.5 7.5 0 0 0-15 0M7.8 8a2.2 2.2 0 1 1 3.2 2c-.7.4-1 .8-1 1.4M10 14v.1',
  max: 'M11.5 3.5h5v5M8.5 16.5h-5v-5M16.5 3.5l-5 5M3.5 16.5l5-5',
  menu: 'M3 5.5h14M3 10h14M3 14.5h14',
  moon: 'M16.5 12A7 7 0 0 1 8 3.5 7 7 0 1 0 16.5 12z',
  ok: 'M2.5 10a7.5 7.5 0 1 0 15 0 7.5 7.5 0 0 0-15 0M6.8 10.2l2.2 2.2 4.2-4.6',
  out: 'M8 4.5H4.5v11h11V12M11.5 3.5h5v5M16.5 3.5L10 10',
  pen: 'M3.5 16.5l1-4 9-9 3 3-9 9zM11.5 5.5l3 3',
  repeat: 'M4 9V6h11M12.5 3.5L15 6l-2.5 2.5M16 11v3H5M7.5 11.5L5 14l2.5 2.5',
  plug: 'M7 2.5v4M13 2.5v4M4.5 6.5h11v3a5.5 5.5 0 0 1-11 0zM10 15v3',
  right: 'M8 5l5 5-5 5',
  stop: 'M6 6h8v8H6z',
  wave: 'M2 10h3l2.5-6 5 12 2.5-6h3',
  x: 'M5 5l10 10M15 5L5 15',
  min: 'M16.5 8.5h-5v-5M3.5 11.5h5v5M11.5 8.5l5-5M8.5 11.5l-5 5',
  left: 'M12 5l-5 5 5 5',
  sun: 'M6.8 10a3.2 3.2 0 1 0 6.4 0 3.2 3.2 0 0 0-6.4 0M10 2v1.8M10 16.2V18M2 10h1.8M16.2 10H18M4.3 4.3l1.3 1.3M14.4 14.4l1.3 1.3M4.3 15.7l1.3-1.3M14.4 5.6l1.3-1.3',
  undo: 'M7 4L3.5 7.5 7 11M3.5 7.5H12a4.3 4.3 0 0 1 0 8.6H8',
  redo: 'M13 4l3.5 3.5L13 11M16.5 7.5H8a4.3 4.3 0 0 0 0 8.6h4',
  branch: 'M6 3v14M6 13c0-4 8-2 8-7V3',
} as const;

export type IconName = keyof typeof FILLED_ICONS | keyof typeof STROKED_ICONS;

const PATHS: Readonly<Record<IconName, string>> = { ...FILLED_ICONS, ...STROKED_ICONS };

export function Icon({ name, size = 16 }: { readonly name: IconName; readonly size?: number }): ReactElement {
  const kind = name in STROKED_ICONS ? ' stroked' : name === 'down' ? ' down' : '';
  return (
    <svg className={`icon${kind}`} viewBox="0 0 20 20" width={size} height={size} aria-hidden="true">
      <path d={PATHS[name]} fillRule="evenodd" />
    </svg>
  );
}

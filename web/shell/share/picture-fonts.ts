/**
 * The page's fonts as inline data. Exported images embed them, because they're opened where the font files aren't
 * available.
 */
import sans from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?inline';
import serif from '@fontsource-variable/source-serif-4/files/source-serif-4-latin-wght-normal.woff2?inline';

export const EMBEDDED_FONTS = [
  ['Inter Variable', sans],
  ['Source Serif 4 Variable', serif],
].map(
  ([family, file]) =>
    `@font-face { font-family: '${family}'; font-weight: 100 900; src: url('${file}') format('woff2') }`,
);

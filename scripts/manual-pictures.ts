/** How the builds of the web UI carry the manual's pictures. */

import { readFileSync } from 'node:fs';
import type { Plugin, Rolldown } from 'vite';

const QUERY = '?picture';
const PICTURE_PATH = /(^|[\\/])docs[\\/]images[\\/]/;

export const isManualPicture = (path: string): boolean => PICTURE_PATH.test(path);

/**
 * Names a file of the hosted site. Pictures have a folder of their own, which a lab's copy of Zablab leaves out
 * (src/cli/lab/reduced-copy.ts).
 */
export function assetFileName({ originalFileNames }: Rolldown.PreRenderedAsset): string {
  return `${originalFileNames.some(isManualPicture) ? 'pictures' : 'assets'}/[name]-[hash][extname]`;
}

/** Makes `FILE?picture` export the file's URL and size, so that a page can reserve the room before the picture arrives. */
export const sizedPictures: Plugin = {
  name: 'zablab-sized-pictures',
  enforce: 'pre',
  load: {
    filter: { id: /\?picture$/ },
    handler(id) {
      const file = id.slice(0, -QUERY.length);
      const { width, height } = pictureSize(file);
      return `import url from ${JSON.stringify(`${file}?url`)}; export default { url, width: ${width}, height: ${height} };`;
    },
  },
};

function pictureSize(file: string): { readonly width: number; readonly height: number } {
  const bytes = readFileSync(file);
  // A PNG's first chunk, IHDR, begins with its size.
  if (file.endsWith('.png')) return { width: bytes.readUInt32BE(16), height: bytes.readUInt32BE(20) };

  const [, width, height] = /<svg [^>]*\bwidth="([\d.]+)" height="([\d.]+)"/.exec(bytes.toString()) ?? [];
  if (width === undefined) throw new Error(`${file}: a picture must be a PNG, or an SVG with a width and a height`);
  return { width: Number(width), height: Number(height) };
}

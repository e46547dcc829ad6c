// Joins screenshots into an animated PNG. It stays small because it has 255 colors, and each frame holds only the
// pixels that changed.

import { crc32, deflateSync, inflateSync } from 'node:zlib';

export interface TimedScreenshot {
  readonly png: Buffer;
  readonly ms: number;
}

const SIGNATURE = Buffer.from([137, 80, 78, 71, 13, 10, 26, 10]);
/** Palette entry of a pixel that keeps the previous frame's color. */
const UNCHANGED = 0;

export function animatedPng(screenshots: readonly TimedScreenshot[]): Buffer {
  const [width, height] = [16, 20].map((offset) => screenshots[0]!.png.readUInt32BE(offset)) as [number, number];
  const images = screenshots.map(({ png }) => decode(png, width, height));
  const palette = choosePalette([images[0]!, images[images.length >> 1]!, images.at(-1)!]);
  const nearest = new Map<number, number>();
  const indexOf = (color: number): number => {
    if (!nearest.has(color)) {
      const distances = palette.map((each) => distance(each, color));
      nearest.set(color, 1 + distances.indexOf(Math.min(...distances)));
    }
    return nearest.get(color)!;
  };

  let sequence = 0;
  const frames = images.flatMap((image, i) => {
    // Each row starts with its filter type, which is 0 for none.
    const rows = Buffer.alloc((width + 1) * height, UNCHANGED);
    image.forEach((color, p) => {
      if (color !== images[i - 1]?.[p]) rows[p + 1 + Math.floor(p / width)] = indexOf(color);
    });

    const data = deflateSync(rows, { level: 9 });
    // The delay is in thousandths of a second. The last two bytes keep the previous frame, and draw over it.
    const control = chunk(
      'fcTL',
      words(sequence++, width, height, 0, 0, screenshots[i]!.ms * 0x10000 + 1000),
      Buffer.from([0, i === 0 ? 0 : 1]),
    );

    return [control, i === 0 ? chunk('IDAT', data) : chunk('fdAT', words(sequence++), data)];
  });

  return Buffer.concat([
    SIGNATURE,
    chunk('IHDR', words(width, height), Buffer.from([8, 3, 0, 0, 0])),
    chunk('acTL', words(images.length, 0)),
    chunk('PLTE', Buffer.from([0, ...palette].flatMap(channels))),
    chunk('tRNS', Buffer.from([0])),
    ...frames,
    chunk('IEND'),
  ]);
}

const channels = (color: number): number[] => [color >> 16, (color >> 8) & 255, color & 255];
const distance = (a: number, b: number): number =>
  Math.hypot(...channels(a).map((value, i) => value - channels(b)[i]!));

function words(...values: readonly number[]): Buffer {
  const bytes = Buffer.alloc(4 * values.length);
  values.forEach((value, i) => bytes.writeUInt32BE(value, 4 * i));
  return bytes;
}

function chunk(type: string, ...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat([Buffer.from(type), ...parts]);
  return Buffer.concat([words(body.length - 4), body, words(crc32(body))]);
}

/**
 * Takes the most frequent colors. After the first few, which are the page's own, it skips those that are close to one
 * it has.
 */
function choosePalette(images: readonly Uint32Array[]): number[] {
  const counts = new Map<number, number>();
  for (const image of images) for (const color of image) counts.set(color, (counts.get(color) ?? 0) + 1);
  const palette: number[] = [];
  for (const [color] of [...counts].sort((a, b) => b[1] - a[1])) {
    if (palette.length < 12 || (palette.length < 255 && palette.every((each) => distance(each, color) > 14))) {
      palette.push(color);
    }
  }

  return palette;
}

/** Decodes an 8-bit RGB or RGBA image to one 0xRRGGBB number per pixel. */
function decode(png: Buffer, width: number, height: number): Uint32Array {
  const parts: Buffer[] = [];
  for (let at = SIGNATURE.length; at < png.length; at += 12 + png.readUInt32BE(at)) {
    if (png.toString('latin1', at + 4, at + 8) === 'IDAT') {
      parts.push(png.subarray(at + 8, at + 8 + png.readUInt32BE(at)));
    }
  }

  const bytes = inflateSync(Buffer.concat(parts));
  const size = png[25] === 6 ? 4 : 3;
  const stride = 1 + size * width;
  const pixels = new Uint32Array(width * height);
  for (let y = 0; y < height; y++) {
    const row = y * stride + 1;
    for (let i = 0; i < size * width; i++) {
      const left = i < size ? 0 : bytes[row + i - size]!;
      const up = y === 0 ? 0 : bytes[row + i - stride]!;
      const corner = i < size || y === 0 ? 0 : bytes[row + i - stride - size]!;
      bytes[row + i]! += predict(bytes[row - 1]!, left, up, corner);
    }
    for (let x = 0; x < width; x++) pixels[y * width + x] = bytes.readUIntBE(row + size * x, 3);
  }

  return pixels;
}

function predict(filter: number, left: number, up: number, corner: number): number {
  if (filter < 4) return filter === 0 ? 0 : filter === 1 ? left : filter === 2 ? up : (left + up) >> 1;
  const toLeft = Math.abs(up - corner);
  const toUp = Math.abs(left - corner);
  const toCorner = Math.abs(left + up - 2 * corner);
  return toLeft <= toUp && toLeft <= toCorner ? left : toUp <= toCorner ? up : corner;
}

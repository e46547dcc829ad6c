// Scripts with three faults, among them one-way cuts and slow links, while a client keeps writing.

import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';

const SERVER = '(s1|s2|s3)';
const FAULTS = [
  `(kill|pause|isolate|power-loss|stop|restart): ${SERVER}`,
  `{ (kill|pause|isolate): ${SERVER}, for: (1s|8s) }`,
  'cut: (s1 > s2|s2 > s1|s1 > s3|s3 > s1|s2 > s3|s3 > s2|s1 <> s3)',
  'cut: (ann > s1|s1 > ann)',
  '{ cut-off: ann, for: (1s|8s) }',
  'link: { from: s1, to: (ann|s3), latency: (80ms|300ms) }',
  `stall: { server: ${SERVER}, thread: SyncThread }`,
];

/** Each fault is followed by a write that expects to succeed. */
export function drawThreeFaults(seed: number): string {
  const [key, stream] = [makeKey(String(seed)), streamOf('three-faults')];
  let draws = 0;
  const pick = (choices: readonly string[]): string => choices[drawBelow(key, stream, draws++, choices.length)]!;
  const lines = [
    'until: all serving',
    'ann: create /k',
    'link: { from: s1, to: ann, latency: (1ms|1ms|300ms) }',
    ...[1, 2, 3].flatMap(() => [
      pick(FAULTS),
      '{ ann: set /k x, async: true, expect: ok }',
      'wait: (10ms|100ms|1s|5s)',
    ]),
    'wait: 8s',
  ];

  const text = `name: Three faults\nclients: [{ name: ann, servers: s1 }]\nscript:\n${lines.map((line) => `  - ${line}\n`).join('')}`;
  return text.replaceAll(/\((.*?)\)/g, (_, choices: string) => pick(choices.split('|')));
}

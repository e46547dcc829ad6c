// Seeded scripts in which clients share workers, a lock, and a watched znode while faults strike.

import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';

export const FAULTY_HEAD = 'clients: [{ name: ann, timeout: 4s }, bob, { name: eve, servers: s1 }]';

// `<a|b>` is a choice, and `;` separates lines.
const SETUP = `until: all serving; ann: create /k v; ann: create /w; ann: create /lock; ann: create -e /w/ann; bob: create -e /w/bob; ann: lock /lock; { bob: lock /lock, async: true }; eve: sync /; eve: <get -w|addWatch> /k; eve: <ls -w|addWatch> /w; eve: stat -w /w/ann`;
const FAULTS = [
  '<kill|pause|expire|cut-off>: ann',
  '<kill|isolate|pause>: <s1|s2|s3>',
  '{ <kill|isolate|pause>: <s1|s3|ann>, for: <1s|7s> }',
  'kill: all; start: <all|s3>',
  'kill: [s1, s2]',
  'disconnect: eve',
  'hold: { type: COMMIT, to: s1 }',
  '<lose-reply|lose-request>: { client: bob }',
];
const WRITE =
  '{ bob: <set /k x|set /k y|set /k x|delete /w/bob|create /w/new|delete /w/ann>, async: true }; wait: <1ms|50ms|1s|7s>';

export function generateFaultyScript(seed: number): string[] {
  const [key, stream] = [makeKey(String(seed)), streamOf('faulty-scripts')];
  let draws = 0;
  const pick = (choices: readonly string[]): string => choices[drawBelow(key, stream, draws++, choices.length)]!;

  const script = [SETUP, pick(FAULTS), WRITE, pick([...FAULTS, WRITE, WRITE]), WRITE].join('; ');
  return script.replace(/<(.*?)>/g, (_, choices: string) => pick(choices.split('|'))).split('; ');
}

// The ZooKeeper releases with recordings, and the scripts that each of them runs.

import type { SetupName } from './setups.ts';
import { type Subject, subjectsOn } from './subjects.ts';

/** Debian's release. It runs every script, and the other releases' recordings hold only what differs from it. */
export const BASE_RELEASE = '3.8.0';

export const RELEASES: readonly string[] = [BASE_RELEASE, '3.6.3', '3.9.4', '3.10.0'];

/** Subjects and scripts that send malformed requests, which no client library does. */
const MALFORMED: readonly string[] = [
  'frames',
  'greetings',
  'bodies',
  'types',
  'multi-alone',
  'create: without any slash, empty or null [VAL-17, WIRE-13]',
  'a name that is no valid UTF-8 is read with replacement characters [TREE-15]',
  'delete: paths [VAL-02, VAL-17]',
  'setData: paths [VAL-03, WIRE-13]',
  'setACL: paths come before the list [VAL-04, WIRE-13]',
  'reads of a null path [WIRE-13]',
  'deleteContainer from a client [OP-20]',
  'kinds that a multi does not take are MARSHALLINGERROR and take a zxid [MULTI-02]',
  'a multi whose records are cut short [MULTI-02, VAL-18]',
  'multiRead of other kinds is MARSHALLINGERROR [VAL-13]',
  'multiRead: a null path, and records cut short [VAL-13, VAL-18]',
  'a bad mode is MARSHALLINGERROR [VAL-12]',
  'unknown types are MARSHALLINGERROR [VAL-11]',
  'null lists',
  'schemes null, empty and auth',
  'an auth packet cut short',
  'null auth data of digest',
  'checks of createTTL [VAL-01]',
  'limits that are nonsense',
  'a client may send createSession [SESS-44]',
];

const LEFT_OUT: Readonly<Record<string, readonly string[]>> = {
  '3.6.3': [
    ...MALFORMED,
    // Hard limits came with 3.7.0, and an older server can't parse them.
    'quota-enforced',
    // Its auth packet races with the close that follows the unknown whoAmI.
    'ids belong to the connection [ACL-09, SESS-41]',
  ],
  '3.9.4': MALFORMED,
  '3.10.0': MALFORMED,
};

/** Returns the subjects that `release` runs on a setup, each with only the scripts that it runs. */
export function subjectsOf(release: string, setup: SetupName): Subject[] {
  const runs = ({ name }: { readonly name: string }): boolean => !LEFT_OUT[release]?.includes(name);
  // The path through a follower includes everything that a standalone server does.
  const isRepeat = ({ on }: Subject): boolean =>
    release !== BASE_RELEASE && setup === 'standalone' && on.includes('three');
  return subjectsOn(setup)
    .filter((subject) => runs(subject) && !isRepeat(subject))
    .map((subject) => ({ ...subject, cases: subject.cases.filter(runs) }));
}

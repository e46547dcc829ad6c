// Cases in which threads of the real server race, so that its answers vary. The recording holds one variant; this file
// lists the others.

import { pendingAclIgnored } from '../../src/mutations/bugs/pending-acl-ignored.ts';
import { isInReleases } from '../../src/mutations/releases.ts';
import type { Transcript } from './recordings.ts';

interface Race {
  readonly subject: string;
  readonly case: string;
  /** The releases that have the race, if not all do. */
  readonly versions?: string;
  /** Returns the alternative form of a recorded line. Most lines stay the same. */
  readonly otherwise: (line: string) => string;
}

const RACES: readonly Race[] = [
  {
    // PrepRequestProcessor reads the ACL list of the tree, which FinalRequestProcessor may already have changed.
    subject: 'permissions',
    case: 'a create behind a setACL is checked by the list of before [VAL-16]',
    versions: pendingAclIgnored.versions,
    otherwise: (line) =>
      line
        .replace(
          '"reply":"create ~/a/b","zxid":"+4","err":"OK","path":"~/a/b"',
          '"reply":"create ~/a/b","zxid":"+4","err":"NOAUTH"',
        )
        .replace(
          '"pzxid":"+4","version":0,"cversion":1,"aversion":1,"owner":0,"dataLength":0,"numChildren":1',
          '"pzxid":"+2","version":0,"cversion":0,"aversion":1,"owner":0,"dataLength":0,"numChildren":0',
        ),
  },
  {
    // NIOServerCnxn counts a packet after writing it, so the reply to the create can be counted after the reset.
    subject: 'words',
    case: 'crst and srst [ADM-23]',
    otherwise: (line) => line.replace('recved=0,sent=0,', 'recved=0,sent=*,'),
  },
];

/** Returns every transcript that the real server may produce for a case. The recorded one comes first. */
export function possibleTranscripts(
  release: string,
  subject: string,
  name: string,
  recorded: Transcript,
): readonly Transcript[] {
  const races = RACES.filter(
    (race) =>
      race.subject === subject &&
      race.case === name &&
      (race.versions === undefined || isInReleases(race.versions, release)),
  );
  return [recorded, ...races.map(({ otherwise }) => recorded.map(otherwise))];
}

// Compares the recordings with the real server. `npm run conformance:record` records them again; `npm run soak`
// checks that they are still correct. ZABLAB_RELEASE=3.9.4 with ZABLAB_CLASSPATH='/opt/zookeeper-3.9.4/lib/*' selects
// another release than Debian's.

import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import { suite } from '../support/suites.ts';
import { onEverySetup, type Played } from './on-every-setup.ts';
import { possibleTranscripts } from './races.ts';
import { readRecordings, textOf, type Transcript, writeRecordings } from './recordings.ts';
import { CHOSEN_RELEASE as release, findRelease, IS_RECORDING, referenceTarget } from './reference.ts';
import { BASE_RELEASE, RELEASES } from './releases.ts';
import type { SetupName } from './setups.ts';
import type { Subject } from './subjects.ts';

const received = new Map<string, Transcript>();
const keyOf = (setup: SetupName, subject: Subject, name: string): string => [setup, subject.name, name].join(' > ');

suite('reference server', findRelease(RELEASES), (reference) => {
  onEverySetup(referenceTarget(release, reference), {
    isSampled,
    onCase: compareOrKeep,
    afterSubject: (setup, subject) => IS_RECORDING && keep(setup, subject),
  });
});

/**
 * Debian's release doesn't change, so one subject shows that the comparison works. Recording, or choosing another
 * release, plays them all.
 */
function isSampled(setup: SetupName, subject: Subject): boolean {
  if (IS_RECORDING || release !== BASE_RELEASE) return true;
  return setup === 'standalone' && subject.name === 'permissions';
}

async function compareOrKeep({ setup, subject, one, stage }: Played): Promise<void> {
  const transcript = textOf(await stage.transcript(one));
  const base = readRecordings(BASE_RELEASE, setup, subject.name).get(one.name) ?? [];
  // The other outcome of a race isn't a difference between releases.
  const isAsBase = possibleTranscripts(release, subject.name, one.name, base).some((each) =>
    isDeepStrictEqual(each, transcript),
  );
  if (IS_RECORDING) received.set(keyOf(setup, subject, one.name), isAsBase ? base : transcript);
  else {
    expect(
      possibleTranscripts(
        release,
        subject.name,
        one.name,
        readRecordings(release, setup, subject.name).get(one.name) ?? [],
      ),
    ).toContainEqual(transcript);
  }
}

/** Saves the new transcripts in the order of the cases. Cases that did not run keep their old recording. */
function keep(setup: SetupName, subject: Subject): void {
  const before = readRecordings(release, setup, subject.name);
  const transcripts = subject.cases.flatMap(({ name }) => {
    const transcript = received.get(keyOf(setup, subject, name)) ?? before.get(name);
    return transcript === undefined ? [] : [[name, transcript] as const];
  });
  writeRecordings(release, setup, subject.name, new Map(transcripts));
}

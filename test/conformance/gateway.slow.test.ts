// Compares Zablab's servers with the recorded answers of real ones: every reply, error, Stat and event, in order.

import { isDeepStrictEqual } from 'node:util';
import { describe, expect } from 'vitest';
import { gatewayTarget } from './gateway.ts';
import { knownDifference } from './known-differences.ts';
import { onEverySetup, type Played } from './on-every-setup.ts';
import { readRecordings, textOf, type Transcript } from './recordings.ts';
import { BASE_RELEASE, RELEASES } from './releases.ts';
import type { SetupName } from './setups.ts';
import type { Case } from './stage.ts';
import type { Subject } from './subjects.ts';

describe.for(RELEASES)('%s', (release) => {
  onEverySetup(gatewayTarget(release), {
    isSampled: (setup, subject, one) => isSampled(release, setup, subject, one),
    onCase: (played) => compare(release, played),
    afterSubject: () => {},
  });
});

/**
 * CI plays each of the base release's cases on at least one ensemble, and those that another release answers
 * differently.
 */
function isSampled(release: string, setup: SetupName, subject: Subject, one: Case): boolean {
  // The path through a follower includes everything that a standalone server does.
  if (release === BASE_RELEASE) return setup !== 'standalone' || !subject.on.includes('three');
  // Four-letter words report counts that include the effects of the cases before them, so they're played together.
  if (subject.name === 'words') return true;

  const recordedBy = (each: string): Transcript | undefined => readRecordings(each, setup, subject.name).get(one.name);
  return !isDeepStrictEqual(recordedBy(release), recordedBy(BASE_RELEASE));
}

async function compare(release: string, played: Played): Promise<void> {
  const { setup, subject, one, stage } = played;
  const recorded = readRecordings(release, setup, subject.name).get(one.name);
  const known = knownDifference(setup, subject.name, one.name);
  if (known === null) expect(textOf(await stage.transcript(one))).toEqual(recorded);
  else expect(await triedTranscript(played), `no longer differs: ${known.why}`).not.toEqual(recorded);
}

/** Returns the transcript of a case. A timeout becomes part of it and so counts as a difference. */
async function triedTranscript({ stage, one }: Played): Promise<Transcript> {
  try {
    return textOf(await stage.transcript(one));
  } catch (error) {
    return [String(error)];
  }
}

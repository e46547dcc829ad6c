// Checks the recorded features against the real server, or records them again. reference.real.test.ts explains the
// variables.

import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { suite } from '../../support/suites.ts';
import { CHOSEN_RELEASE, findRelease, IS_RECORDING, referenceTarget } from '../reference.ts';
import { featuresFile, featuresText, parseFeatures, probeFeatures, PROBED_RELEASES } from './probe.ts';

suite('other releases', findRelease(PROBED_RELEASES), (reference) => {
  test(`ZooKeeper ${CHOSEN_RELEASE} has the recorded features`, async () => {
    const found = await probeFeatures(referenceTarget(CHOSEN_RELEASE, reference));
    if (IS_RECORDING) writeFileSync(featuresFile(CHOSEN_RELEASE), featuresText(found));
    expect(found).toEqual(parseFeatures(readFileSync(featuresFile(CHOSEN_RELEASE), 'utf8')));
  });
});

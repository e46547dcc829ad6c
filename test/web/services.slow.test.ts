// What Learn says about each service happens in its application.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { withEditedFiles } from '../../src/scenario/programs/embed.ts';
import { listCourses } from '../../web/store/site-course.ts';
import { SERVICES } from '../../web/text/services.ts';
import { stepText } from '../../web/text/steps.ts';
import { frameAt, runInfo } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { runText } from '../programs/run-program.ts';
import { zablab } from '../support/command-line.ts';
import { readStory } from './application-story.ts';
import { NOTHING } from './moment.ts';
import { appText, play, playOn } from './play-application.ts';

const AFTER_FAULT: Readonly<Record<string, RegExp>> = {
  'appointing-a-master': /deletes \/active.*watch on \/active fires.*master2 creates the ephemeral znode \/active/s,
  naming: /deletes \/services\/provider1.*caller reads \/services\/provider2 → “10.0.0.2”/s,
  'live-status': /expires, so ZooKeeper deletes \/services\/provider1.*caller’s watch on \/services fires/s,
  configuration: /database refuses worker1’s call: “old password”/,
  synchronization: /expires.*watch on \/lock\/…\d+ fires.*\[…\d+ \(its own\).*“holding”/s,
  'cluster-management': /deletes \/workers\/worker1.*watch on \/workers fires.*sets \/shards\/a to “worker2”/s,
  redundancy: /^(?!.*expires).*master1 reconnects with the same session, which still owns \/active/s,
};

const AFTER_NEXT: Readonly<Record<string, readonly RegExp[]>> = {
  naming: [/^caller lists/, /^caller reads.*10\.0\.0\.3/],
  configuration: [/^database sets.*db2/, /watch on \/host fires/, /db2/, /secret2/],
};

test.for(SERVICES)(
  '$title has a fault that shows it, from the moment that it opens',
  { tags: ['release'] },
  ({ id, scenario, fault, event }) => {
    const text = appText(scenario.replace('apps/', ''));
    const { lines } = runInfo(play(text)).tries.find((each) => each.text === fault)!;
    const opened = event === undefined ? play(text, 1) : openSession({ text, file: 'app.yaml', seed: null, event });
    const since = opened.time / 1e6;
    const session = playOn(opened, ...lines.map(({ verb, value }) => ({ [verb]: value })), 13);
    expect(readStory(session, since).join('\n')).toMatch(AFTER_FAULT[id]!);
    expect(listCourses().map(([name]) => name)).not.toContain(id);
  },
);

test.for(SERVICES.filter(({ event }) => event !== undefined))(
  '$title waits where a few presses of Next show it',
  ({ id, scenario, event }) => {
    const session = openSession({
      text: appText(scenario.replace('apps/', '')),
      file: 'app.yaml',
      seed: null,
      event: event!,
    });
    for (const sentence of AFTER_NEXT[id]!) {
      moveTo(session, { nextStep: 1 });
      expect(stepText(frameAt(session, NOTHING).live.progress.current!.facts, false)).toMatch(sentence);
    }
  },
);

test.for(['configuration', 'service-registry'])(
  'a link to %s from 0.10.0 has its run, and that version’s program still fits',
  async (name) => {
    const { code, err } = await zablab(['run', readFileSync(`test/kept/${name}-0.10.0.fragment`, 'utf8').trim()]);
    expect({ code, err }).toEqual({ code: 0, err: expect.stringMatching(/^zablab: Zablab 0.10.0 .* may differ\.\n$/) });

    const source = readFileSync(`scenarios/earlier/${name}.ts`, 'utf8');
    const { violation, notes } = runText(withEditedFiles(appText(name), { [`${name}.ts`]: source }));
    expect([violation, notes.filter((note) => note.type === 'script' && note.what === 'timed-out')]).toEqual([
      null,
      [],
    ]);
  },
);

// An application's Story: what it tells, what it folds, and that each sentence is true of the run.

import { describe, expect, test } from 'vitest';
import { runInfo } from '../../web/worker/frame.ts';
import { APPS, appText, play, readStory } from './application-story.ts';

describe.for(APPS)('%s', (name) => {
  test('Story tells the start, one routine round, and each thing to try', async () => {
    const calm = play(appText(name), 12);
    const stories = runInfo(calm).tries.map(({ text, lines }) => {
      const session = play(appText(name), 5, ...lines.map(({ verb, value }) => ({ [verb]: value })), 22);
      return ['', text, ...readStory(session, 5)];
    });
    await expect(`${[...readStory(calm), ...stories.flat()].join('\n')}\n`).toMatchFileSnapshot(`application-stories/${name}.txt`);
  });
});

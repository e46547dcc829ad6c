import { expect, test } from 'vitest';
import { delayText, qualityToScriptKeys, parseDelay, parseLoss } from '../../../web/panes/ensemble/settings/quality.ts';

const LAN = { lossPerMillion: 0, lowUs: 200, highUs: 2000 };

test('a loss can be typed with or without its sign', () => {
  expect(['30', ' 30 %', '0,5%', '.1'].map((text) => parseLoss(text)?.lossPerMillion)).toEqual([
    300_000, 300_000, 5000, 1000,
  ]);
  expect(['', '100', '-1', '3e1', 'lots'].map(parseLoss)).toEqual([null, null, null, null, null]);
});

test('a delay can be typed as a number or a range, in milliseconds by default', () => {
  const lines = ['80', '1.5 s', '1-5 ms', '500us..2ms', delayText(LAN)].map((text) =>
    qualityToScriptKeys({ ...LAN, ...parseDelay(text)! }, LAN),
  );
  expect(lines).toEqual([
    { latency: '80ms' },
    { latency: '1.5s' },
    { latency: '1ms..5ms' },
    { latency: '500us..2ms' },
    {},
  ]);
  expect(['', '5-1', '61 s', '3 days', '-4'].map(parseDelay)).toEqual([null, null, null, null, null]);
});

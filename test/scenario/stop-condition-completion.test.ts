import { expect, test } from 'vitest';
import { completeStopCondition } from '../../src/simulation/stop-condition-completion.ts';
import { parseStopCondition } from '../../src/simulation/stop-condition.ts';
import { sessionAt } from '../web/moment.ts';

const { ensemble } = sessionAt('basics/first-steps', 0).cursor;
const completions = (text: string): string[] => completeStopCondition(ensemble, text);

test('the start of a condition completes to names and opening keywords', () => {
  expect(completions('')).toEqual(expect.arrayContaining(['leader', 's1', 's3']));
  expect(completions('s')).toEqual(expect.arrayContaining(['s1', 'same', 'session', 's1.acceptedEpoch']));
});

test('completion offers states after "is" and note types after "noted"', () => {
  expect(completions('s1 is L')).toEqual(['s1 is LEADING', 's1 is LOOKING', 's1 is leader']);
  expect(completions('s1 is not L')).toContain('s1 is not LOOKING');
  expect(completions('all noted committ')).toEqual(['all noted committed']);
  expect(completions('s2 has acc')).toEqual(['s2 has acceptedEpoch']);
  expect(completions('alice is con')).toEqual(expect.arrayContaining(['alice is connected', 'alice is connecting']));
});

test('completion skips free-form values such as zxids but resumes after them', () => {
  expect(completions('s1 has logged ')).toEqual([]);
  expect(completions('1.2 in log of s')).toEqual(['1.2 in log of s1', '1.2 in log of s2', '1.2 in log of s3']);
});

test('completion starts a new condition after &&', () => {
  expect(completions('s1 is down && s2 is LEA')).toEqual(['s1 is down && s2 is LEADING', 's1 is down && s2 is leader']);
});

test.for([
  's1 is LEADING',
  'leader elected',
  's3.acceptedEpoch changed',
  'I-LOSS violated',
  'all noted committed',
  'leader changed',
])('every word of "%s" is among the completions of what stands before it', (text) => {
  const words = text.split(' ');
  words.forEach((word, i) => {
    const before = words.slice(0, i).map((each) => `${each} `);
    expect(completions(before.join('') + word.slice(0, 1))).toContain(words.slice(0, i + 1).join(' '));
  });
  expect(() => parseStopCondition(ensemble, text)).not.toThrow();
});

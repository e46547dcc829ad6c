import { expect, test } from 'vitest';
import { threadId } from '../../src/base/step.ts';
import { kill, setClock } from '../../src/kernel/node.ts';
import { postItem } from '../../src/kernel/thread.ts';
import { choices } from '../support/choices.ts';
import { act, bootNode, makeLab, play, type Lab, type Script } from '../support/kernel-world.ts';

/**
 * Makes a thread that repeatedly sleeps for a millisecond of its own clock. Records that clock's time and the world's
 * time.
 */
function makeTicker(): Lab & { readonly seen: [own: number, world: number][] } {
  const seen: [number, number][] = [];
  const T: Script = (ctx) => {
    seen.push([ctx.now, lab.world.now]);
    ctx.thread.blockedOn = { on: 'sleep', until: ctx.now + 1000 };
  };
  const lab = makeLab({ A: { T } });
  return { ...lab, seen };
}

test("a wait follows its node's clock, even if the clock changes speed mid-wait", () => {
  const { world, seen } = makeTicker();
  act(world, () => setClock(world, 0, 1000), 500);
  play(world, 700);

  // The clock has normal speed for the first half of the first wait, then runs ten times as fast.
  expect(seen).toEqual([
    [0, 0],
    [1000, 550],
    [2000, 650],
  ]);

  act(world, () => setClock(world, 0, 10), 700);
  play(world, 10_000);
  expect(seen.slice(3)).toEqual([[3000, 5700]]);
});

test('choices reports a timeout at the time adjusted for clock speed', () => {
  const { world } = makeTicker();
  act(world, () => setClock(world, 0, 200), 500);
  expect(choices(world).map(({ name, at }) => [name, at])).toEqual([['A.T.timeout', 750]]);
});

test('a clock never jumps or runs backward, whatever happens to its speed or its process', () => {
  const seen: number[] = [];
  const T: Script = (ctx, input) => void (input.type === 'look' && seen.push(ctx.now));
  const { world } = makeLab({ A: { T } });
  const lookAt = (time: number): void => {
    act(world, () => postItem(world, 0, threadId(1, 0), { type: 'look' }), time);
    play(world, time);
  };

  for (const [i, percent] of [333, 7, 100, 10_000, 1, 100].entries()) {
    const time = 1000 * (i + 1);
    lookAt(time);
    act(world, () => setClock(world, 0, percent));
    lookAt(time);
    lookAt(time + 999);
  }

  act(world, () => kill(world, 0));
  bootNode(world, 0);
  lookAt(7000);
  expect(seen.slice(0, 6)).toEqual([1000, 1000, 4326, 4330, 4330, 4399]);
  expect(seen).toEqual(seen.toSorted((a, b) => a - b));
  expect(seen.at(-1)).toBe(seen.at(-2)! + 1);
});

test('resetting a clock that already runs at normal speed does nothing', () => {
  const { world } = makeTicker();
  expect(setClock(world, 0, 100)).toBe('already');
});

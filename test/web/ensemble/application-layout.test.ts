import { expect, test } from 'vitest';
import { drawBelow, makeKey, streamOf } from '../../../src/base/random.ts';
import { layOutApplication } from '../../../web/panes/ensemble/application/layout.ts';
import { hiddenArea } from '../../../web/robots/geometry.ts';

test('an application’s cards, znodes, and servers stay on the stage and never overlap', () => {
  for (let seed = 0; seed < 200; seed++) {
    const draw = (n: number, below: number): number => drawBelow(makeKey(String(seed)), streamOf('layout'), n, below);
    const counts = { far: draw(0, 7), near: draw(4, 7), znodes: draw(5, 17), servers: 1 + draw(1, 30) };
    const layout = layOutApplication(counts, { width: 200 + draw(2, 1600), height: 100 + draw(3, 900) });
    const boxes = [...layout.cards, ...layout.znodes, ...layout.servers];
    expect(layout.labelRoom.width, `seed ${seed}`).toBeGreaterThan(90);
    expect(
      Math.max(...boxes.map((box, i) => hiddenArea(box, boxes.slice(i + 1), layout))),
      `seed ${seed}`,
    ).toBeLessThan(0.01);
  }
});

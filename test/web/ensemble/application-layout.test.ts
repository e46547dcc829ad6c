import { expect, test } from 'vitest';
import { drawBelow, makeKey, streamOf } from '../../../src/base/random.ts';
import { layOutApplication } from '../../../web/panes/ensemble/application/layout.ts';
import { hiddenArea } from '../../../web/robots/geometry.ts';

test('an application’s cards and servers stay on the stage and never overlap', () => {
  for (let seed = 0; seed < 200; seed++) {
    const draw = (n: number, below: number): number => drawBelow(makeKey(String(seed)), streamOf('layout'), n, below);
    const counts = Array.from({ length: draw(0, 7) }, (_, row) => 1 + draw(4 + row, 4));
    const layout = layOutApplication(counts, 1 + draw(1, 30), { width: 200 + draw(2, 1200), height: 100 + draw(3, 700) });
    const boxes = [...layout.rows.flat(), ...layout.servers];
    expect(Math.max(...boxes.map((box, i) => hiddenArea(box, boxes.slice(i + 1), layout))), `seed ${seed}`).toBeLessThan(0.01);
  }
});

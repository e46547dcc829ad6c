import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suite } from '../../support/suites.ts';
import { runPytest } from './pytest.ts';
import { findKazoo } from './tools.ts';

suite('kazoo', findKazoo(), (python) => {
  test('a Python test that hangs fails alone, even if its tearDown hangs too', async () => {
    const paths = [join('test', 'real', 'clients', 'python', 'hanging_cases.py')];
    expect(await runPytest(python, { paths, plugins: [], withinMs: 60_000, target: {} })).toEqual({
      'hanging_cases.py::Hanging::test_hangs': ['failed', expect.stringContaining('took more than 1 s')],
      'hanging_cases.py::test_next': ['passed', ''],
    });
  });
});

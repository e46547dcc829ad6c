/** Says in a sentence which expectation of a lab's scenario wasn't met. */

const ABSENT_VALUES = new Map([
  ['missing', "doesn't have it"],
  ['null', 'has no data in it'],
  ['down', 'is down'],
]);

/** `expected` is the scenario's line, and `found` is what the run reported instead, such as "s1: new; s2: old". */
export function describeUnmetExpectation(expected: string, found: string): string {
  const condition = expected.replace(/^(until|check): /, '');
  const actual = found.replace(/^timed out(; )?/, '');
  const servers = actual.split('; ').map((part) => /^([\w-]+): (.*)$/s.exec(part)?.slice(1) ?? []);
  const isByServer = servers.every((each) => each.length === 2);
  const details = isByServer ? servers.map(([name, state]) => `${name} (${state})`).join(', ') : actual;
  if (actual !== found) {
    const what =
      condition === 'all serving'
        ? 'Not every server started serving in time'
        : `The run timed out waiting for "${condition}"`;
    return actual === '' ? `${what}.` : `${what}: ${details}.`;
  }

  const [, path, value, where] = /^(\/\S*) = (.*) on (.+)$/.exec(condition) ?? [];
  const others = isByServer ? servers.filter(([, state]) => state !== value) : [];
  if (path !== undefined && others.length > 0) {
    const states = others.map(([name, state = '']) => `${name} ${ABSENT_VALUES.get(state) ?? `has "${state}"`}`);
    return `Expected ${path} to be "${value}" on ${where === 'all' ? 'every server' : where}, but ${states.join(' and ')}.`;
  }

  if (actual === '') return `Expected "${condition}", but that didn't happen.`;
  return `Expected "${condition}", but the run had this instead: ${details}.`;
}

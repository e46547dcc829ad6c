// Lets a test say why it has to be long.

/** CI names the tests that take more CPU time than this without a reason. */
export const LONG_TEST_SECONDS = 3;

/** Returns the options of a test or a suite that no smaller input can replace: `test('…', longBecause('it grades a whole lab'), …)`. */
export const longBecause = (reason: string): { meta: { longBecause: string } } => ({ meta: { longBecause: reason } });

// Runs before each test file. Files share a process, and a bug that one has loaded from mine.ts would override the code
// `mine` in another's scenario.

import { forgetCustomMutations } from '../../src/mutations/custom-mutations.ts';

forgetCustomMutations(({ file = null }) => file !== null);

// Setup file of every test process. Gives fast-check a fixed seed, so that a commit has the same result in every run.

import * as fc from 'fast-check';
import { SEED } from './sample.ts';

fc.configureGlobal({ seed: SEED });

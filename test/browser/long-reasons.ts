// Why a browser test is long. One load of the workbench already takes half of what a test may cost.

import { longBecause } from '../support/long-test.ts';

export const COMPUTES = longBecause("it waits for a hunt, a grade, or a search in the page's workers");
export const EDITS = longBecause('it loads an editor as well as the page');
export const INTERACTS = longBecause('it takes the page through a series of actions, each of which redraws it');
export const PLAYS = longBecause('it waits for playback, which draws without a graphics card');
export const RELOADS = longBecause('it loads the page more than once, or with an empty cache');
export const SCANS = longBecause('it scans the page with axe');

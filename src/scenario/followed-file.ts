/** What `zablab page FILE` tells the page about the file that it follows. */

import type { RunLink } from './link.ts';

/** The page asks this path for the file. It does so only if its HTML has an element with the same ID. */
export const FOLLOWED_FILE = 'zablab-followed-file';

/** The address that opens the file. */
export const FILE_ADDRESS = '#file';
export const TRACE_ADDRESS = '#trace';

/** The `content` of the page's FOLLOWED_FILE element. */
export type FollowedKind = 'scenario' | 'trace';

export type FollowedContent =
  | { readonly kind: 'run'; readonly link: RunLink }
  | { readonly kind: 'experiment'; readonly text: string }
  /** `excerpt` is the line that the message names; '' if it names none. */
  | { readonly kind: 'mistake'; readonly message: string; readonly excerpt: string };

export interface FollowedFile {
  readonly name: string;
  /** Changes whenever the file, one of its programs, or one of its bugs is saved. */
  readonly revision: string;
  readonly content: FollowedContent;
}

/** The latest trace of a lab 7 program. */
export interface FollowedTrace {
  readonly name: string;
  /** Changes with each test. */
  readonly revision: string;
  /** Null if the last test saved no trace. */
  readonly text: string | null;
  /** The steps that the last test passed; empty while the followed step has a trace. */
  readonly passed: readonly number[];
}

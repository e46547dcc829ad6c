/** ZooKeeper's lines of releases. The newest release and master's line follow from this table. */

/** Patch number of the last release in each line, oldest line first. `master` follows all releases. */
export const LAST_PATCH_BY_LINE: Readonly<Record<string, number>> = {
  '3.0': 1,
  '3.1': 2,
  '3.2': 2,
  '3.3': 6,
  '3.4': 14,
  '3.5': 10,
  '3.6': 4,
  '3.7': 2,
  '3.8': 8,
  '3.9': 7,
  '3.10': 0,
};

const LINES = Object.keys(LAST_PATCH_BY_LINE).length;

export const NEWEST_LINE = `3.${LINES - 1}` as const;

/** The line that `master` leads to. */
export const MASTER_LINE = `3.${LINES}` as const;

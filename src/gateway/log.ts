/**
 * The gateway's log for its operator. Similar lines are rate-limited, so that thousands of failing clients can't fill a
 * disk.
 */

export interface RateLimitedLog {
  /** Writes a line. The limit applies to each `kind` separately. */
  readonly say: (kind: string, line: string) => void;
}

const LINES_MAX = 10;
const RATE_WINDOW_MS = 10_000;

export function makeRateLimitedLog(
  write: (line: string) => void,
  now: () => number = () => performance.now(),
): RateLimitedLog {
  const kinds = new Map<string, { since: number; said: number; left: number }>();
  return {
    say: (kind, line) => {
      const at = now();
      const known = kinds.get(kind);
      if (known !== undefined && at - known.since < RATE_WINDOW_MS) {
        if (known.said >= LINES_MAX) {
          known.left += 1;
          return;
        }
        known.said += 1;
        return write(line);
      }

      if (known !== undefined && known.left > 0) write(`${known.left} similar lines were omitted (${kind})`);
      kinds.set(kind, { since: at, said: 1, left: 0 });
      write(line);
    },
  };
}

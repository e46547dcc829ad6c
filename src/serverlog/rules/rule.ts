/** A rule explains one kind of log entry. */

/**
 * How well a match explains an incident, best first. A `symptom` is the root cause only if it is the outage itself.
 *
 * - `fatal`: the process can't start or continue.
 * - `cause`: a definite fault.
 * - `likely`: something failed, and the entry narrows down why.
 * - `weak`: the same, but it's often a consequence of something else.
 * - `symptom`: something failed, and the entry doesn't say why.
 * - `harmless`: nothing needs to be done.
 */
export const RULE_WEIGHTS = ['fatal', 'cause', 'likely', 'weak', 'symptom', 'harmless'] as const;
export type RuleWeight = (typeof RULE_WEIGHTS)[number];

/**
 * How far the harm of an entry reaches.
 *
 * - `request`: one request fails, and the caller stays connected.
 * - `connection`: one caller can't connect or stay connected, which may cost it its session.
 * - `server`: the process that logs it may stop working, or drop out of the quorum.
 * - `ensemble`: the servers as a whole don't work, whoever logs it.
 */
export type Reach = 'request' | 'connection' | 'server' | 'ensemble';

/** What the same log has shown before the entry. */
export interface RuleContext {
  readonly isClient: boolean;
  /** Whether a follower is still catching up with its leader. */
  readonly isSyncing: boolean;
  /** Whether the entry is about a connection to the quorum port whose caller never identified itself. */
  readonly isProbe: boolean;
  /** A client's session timeout; null if the log doesn't say. */
  readonly timeoutMs: number | null;
  /** tickTime × syncLimit; null if the log doesn't say. */
  readonly syncLimitMs: number | null;
  readonly isServer: boolean;
  /** Whether the server has taken part in an election since it started. */
  readonly isMember: boolean;
  readonly isStandalone: boolean;
  /** The ZooKeeper release that the log names; null if it names none. */
  readonly release: string | null;
  /** Whether a client that once had a session has since been refused by each of several servers, and by nothing else. */
  readonly isRefusedByAll: boolean;
}

export type CaptureGroups = Readonly<Record<string, string | undefined>>;

/**
 * In the texts, `{who}` is the server or client, `{name}` is a named group of one of the expressions, and `[[...]]` is
 * left out unless all its values are known. The diagnosis adds `{follower}` from a later entry.
 */
export interface LogRule {
  readonly id: string;
  readonly weight: RuleWeight;
  /** Needed only if it differs from that of the other rules in the file, which `reachOf` in match.ts gives. */
  readonly reach?: Reach;
  /**
   * Must match the message or its exceptions, which are on separate lines. It's tried on every warning, so a leading
   * wildcard, which is slow, belongs in `details`.
   */
  readonly when: RegExp;
  /** Must also match. It additionally sees the thread, the logger, and the stack frames. */
  readonly and?: RegExp;
  /** Captures more values if it matches. It's matched against the same text as `and`. */
  readonly details?: RegExp;
  readonly only?: (groups: CaptureGroups, situation: RuleContext) => boolean;
  readonly derive?: (groups: CaptureGroups, situation: RuleContext) => CaptureGroups;
  /** Whether ZooKeeper logs this at INFO level, without an exception. */
  readonly isInfo?: boolean;
  /** Whether a later connection, or a later quorum, shows that the problem was only temporary. */
  readonly canPass?: boolean;
  /** Whether it's logged after a wait of unknown length, so that a quick recovery doesn't make it brief. */
  readonly followsWait?: boolean;
  /** Rules whose entries, in the same log and at about the same time, only repeat this problem or follow from it. */
  readonly explains?: readonly string[];
  /**
   * The outage that the entry reports: a leader has lost its quorum, a follower and its leader have parted, or a
   * session is gone.
   */
  readonly ends?: 'quorum' | 'following' | 'session';
  /**
   * For an entry that may be logged although nobody was refused and nothing stopped. Without harm, it's never the root
   * cause.
   */
  readonly isHarm?: (groups: CaptureGroups) => boolean;
  /** Whether the entry shows that data was lost or has diverged. */
  readonly losesData?: boolean;
  /** Whether the entry is logged after a stall, whose length is the group `ms`. */
  readonly isStall?: boolean;
  /** Empty if the entry isn't worth showing. */
  readonly title: string;
  /** For a problem that can pass, the title once it has. */
  readonly pastTitle?: string;
  readonly why?: string;
  readonly steps?: readonly string[];
  /** Built-in scenario that shows the same failure. */
  readonly scenario?: string;
  /** Known bug that produces exactly this entry. It's suggested only if the logged release has it. */
  readonly bug?: string;
}

export const RESYNC_ADVICE =
  'Resynchronize the server from the leader. If the other servers have a quorum, stop this one, move its version-2 directories aside (keep myid), and start it again. Otherwise, first back up those directories and run `zablab inspect` on them.';

export const JOIN_ADVICE =
  'Give every server the same server.N lines (ZOO_SERVERS in Docker). `srvr` should then report leader or follower, not standalone. Their data has diverged, so back it up and choose which copy to keep first.';

/**
 * Names the protocol whose first four bytes ZooKeeper has read as a length; undefined if the number could be a real
 * length.
 */
export function guessProtocolFromLength(length: number): string | undefined {
  const bytes = [24, 16, 8, 0].map((shift) => (length >>> shift) & 0xff);
  const text = String.fromCharCode(...bytes);
  if (bytes[0] === 0x16 && bytes[1] === 3) return 'a TLS handshake';
  if (bytes[0] === 0x15 && bytes[1] === 3) return 'a TLS alert';
  if (/^(?:GET |POST|HEAD|PUT |OPTI|HTTP|CONN|PRI )/.test(text)) return `HTTP ("${text}")`;
  if (/^[ -~\r\n]{4}$/.test(text) && length > 0x2000_0000) return `plain text (${JSON.stringify(text)})`;
  return length < 0 ? 'data in another protocol' : undefined;
}

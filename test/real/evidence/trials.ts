// How each bug is tried on real servers, or why it can't be. Nothing here says how a trial ended: that's in the saved
// verdicts.

export type Trial =
  /** `zablab confirm` runs the bug's scenario, with this server as the real one. */
  | { readonly real: string }
  /** The bug has its own script in scenarios/real, which may accept `--control`. */
  | { readonly script: 'alone' | 'with-control' };

export const TRIALS: Readonly<Record<string, Trial>> = {
  'ZOOKEEPER-1549': { real: 's3' },
  'ZOOKEEPER-1653': { real: 's1' },
  'ZOOKEEPER-2003': { real: 's2' },
  'ZOOKEEPER-2307': { script: 'alone' },
  'ZOOKEEPER-2332': { real: 's1' },
  'ZOOKEEPER-2623': { real: 's3' },
  'ZOOKEEPER-3023': { real: 's1' },
  'ZOOKEEPER-3534': { script: 'with-control' },
  'ZOOKEEPER-3598': { real: 's1' },
  'ZOOKEEPER-3642': { real: 's1' },
  'ZOOKEEPER-3863': { script: 'alone' },
  'ZOOKEEPER-3911': { real: 's2' },
  'ZOOKEEPER-4394': { real: 's1' },
  'ZOOKEEPER-4466': { real: 's1' },
  'ZOOKEEPER-4475': { script: 'alone' },
  'ZOOKEEPER-4508': { script: 'alone' },
  'ZOOKEEPER-4643': { real: 's1' },
  'ZOOKEEPER-4646': { real: 's2' },
  'ZOOKEEPER-4655': { script: 'alone' },
  'ZOOKEEPER-4685': { real: 's1' },
  'ZOOKEEPER-4712': { real: 's1' },
  'ZOOKEEPER-4728': { script: 'alone' },
  'ZOOKEEPER-4915': { script: 'with-control' },
  'ZOOKEEPER-4921': { script: 'alone' },
  'ZOOKEEPER-4925': { real: 's5' },
  'ZOOKEEPER-5094': { real: 's3' },
  'acked-write-never-commits': { script: 'with-control' },
  'drain-after-fast-forward': { real: 's1' },
  'ended-session-writes': { script: 'with-control' },
  'epoch-by-old-voters': { script: 'with-control' },
  'first-snapshot-not-fsynced': { real: 's1' },
  'joiner-blocks-election': { script: 'with-control' },
  'joiner-round-ignored': { script: 'with-control' },
  'leader-keeps-unlogged-write': { script: 'with-control' },
  'log-behind-partial-record': { real: 's1' },
  'log-kept-beyond-snapshot': { real: 's1' },
  'log-read-across-holes': { script: 'with-control' },
  'newer-epoch-ignored': { real: 's4' },
  'promoted-observer-skips-log': { script: 'with-control' },
  'proposed-config-in-force': { script: 'with-control' },
  'read-only-serves-uncommitted': { script: 'alone' },
  'reconfig-behind-commit': { script: 'with-control' },
  'root-under-two-names': { real: 's3' },
  'session-owned-by-server': { real: 's3' },
  'torn-middle-refused': { real: 's1' },
  'trunc-snapshot-not-fsynced': { real: 's3' },
  'truncation-keeps-next-larger': { script: 'with-control' },
  'truncation-of-acked': { real: 's3' },
  'truncation-oldest-first': { real: 's2' },
  'unsaved-config': { script: 'with-control' },
};

const OUT_OF_SCOPE = 'the trials leave out ACLs, authentication, and deleteContainer';

/** Each completes "It has no trial on real servers, because". */
export const OBSTACLES: Readonly<Record<string, string>> = {
  'ZOOKEEPER-2590': OUT_OF_SCOPE,
  'ZOOKEEPER-4240': OUT_OF_SCOPE,
  'ZOOKEEPER-4537': 'the race is between two instructions of one method',
  'ZOOKEEPER-4743': 'it takes 4,294,967,295 writes to one znode',
  'ZOOKEEPER-4799': OUT_OF_SCOPE,
  'ZOOKEEPER-5091': 'the conformance recordings already compare what `wchs` counts',
  'best-vote-never-repeated': "it needs exactly timed votes during a reconfiguration, which Zablab can't force",
  'database-kept-after-log-failure': 'a single write to an open log file has to fail',
  'delete-container-unchecked': OUT_OF_SCOPE,
  'delete-container-undecoded': OUT_OF_SCOPE,
  'late-reconfig':
    "it needs a thread suspended through an election, and then held packets, which the trials' scripts can't combine",
  'pending-config-skipped':
    "it needs four packets held in order during two reconfigurations, which the trials' scripts can't do",
  'reconfig-without-header': 'the trials send only requests that a client library can make',
  'sequence-number-sticks': 'it takes 2,147,483,647 creates under one znode',
  'set-watches-unchecked': OUT_OF_SCOPE,
  'truncation-across-epochs': 'it needs a follower that deletes snapshots when it truncates, and no release does',
};

/** What an operator must do where a bug's scenario takes a step that a real server refuses. */
export const OPERATOR_STEPS: Readonly<Record<string, string>> = {
  'best-vote-never-repeated':
    'Its scenario restarts s3 after removing it. A real s3 starts only if an operator first adds it to its own dynamic configuration file.',
  'proposed-config-in-force':
    "Unlike the script, its scenario restarts s4 before it's a member, so an operator would first have to add s4 to its own dynamic configuration file.",
};

export function scriptPath(id: string): string {
  return `scenarios/real/${id.toLowerCase()}.py`;
}

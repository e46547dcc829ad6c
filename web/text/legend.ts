/** Text of the legend. Each row names the sample that's drawn beside it. */

export const LEGEND_SECTIONS = [
  {
    title: 'Ensemble',
    rows: [
      ['leader', 'This server believes it’s the leader'],
      ['connected', 'A follower’s connection to its leader'],
      ['session', 'A client’s connection'],
      ['lossy', 'A link that loses or delays packets'],
      ['cut', 'A cut link'],
      ['quorum', 'The side of a partition with a quorum'],
      ['minority', 'A side without a quorum'],
    ],
  },
  {
    title: 'Logs',
    rows: [
      ['logged', 'Logged, but still in the page cache'],
      ['fsynced', 'Fsynced to disk'],
      ['applied', 'Committed, and applied on this server'],
      ['onAll', 'Committed, and on all servers'],
      ['snapshot', 'In a snapshot instead of the log'],
      ['discarded', 'Discarded'],
      ['lost', 'Part of a violation, such as a lost write'],
      ['diverged', 'Logs that have diverged'],
    ],
  },
  {
    title: 'Znodes',
    rows: [
      ['persistent', 'A persistent znode'],
      ['ephemeral', 'An ephemeral znode'],
      ['pending', 'Proposed, but not committed yet'],
      ['watched', 'A client is watching it'],
      ['versions', 'This server has the version shown'],
    ],
  },
  {
    title: 'Timeline',
    rows: [
      ['leading', 'Leading'],
      ['following', 'Following'],
      ['looking', 'Looking for a leader'],
      ['fault', 'An active fault'],
      ['step', 'A step toward the violation, with the same number in every pane'],
    ],
  },
] as const;

export type LegendSample = (typeof LEGEND_SECTIONS)[number]['rows'][number][0];

/** The seven things that ZooKeeper is for, each with the application that shows it. */

export interface Service {
  /** Follows `#lessons=` in its address, so no course may have this name. */
  readonly id: string;
  readonly title: string;
  readonly question: string;
  /** Which znodes it uses, who owns or watches them, and what a failure does. */
  readonly answer: string;
  readonly task: string;
  readonly scenario: string;
  /** The label of the scenario's thing to try. */
  readonly fault: string;
  /** The event at which it waits for Next. Without one, it plays. */
  readonly event?: number;
  readonly keywords: readonly string[];
}

export const SERVICES_TEXT = {
  title: 'What is it for? Try a live demo',
  terms:
    'ZooKeeper keeps a tree of small entries, called znodes. An ephemeral one (◇) is deleted when its owner goes silent and its session expires. A watch tells a process about a change.',
  close: 'Close the demo',
  open: 'Open in the workbench',
  page: 'What ZooKeeper is for',
} as const;

export const SERVICES: readonly [Service, ...Service[]] = [
  {
    id: 'appointing-a-master',
    title: 'Appointing a master',
    question: 'Who’s in charge?',
    answer: 'The owner of /active is the master. The standby watches it, and takes over when it’s deleted.',
    task: 'Kill the active master.',
    scenario: 'apps/master-failover',
    fault: 'Kill the active master',
    keywords: ['master election', 'standby'],
  },
  {
    id: 'naming',
    title: 'Naming',
    question: 'Where do I find a service?',
    answer: 'Each provider owns a znode with its address under /services, where the caller looks it up.',
    task: 'Press Next to follow a lookup.',
    scenario: 'apps/service-registry',
    fault: 'Kill a provider',
    event: 856,
    keywords: ['name service', 'service discovery'],
  },
  {
    id: 'live-status',
    title: 'Live status',
    question: 'Who’s up right now?',
    answer: 'A dead provider’s znode goes when its session expires. The caller watches /services, so it finds out.',
    task: 'Kill a provider.',
    scenario: 'apps/service-registry',
    fault: 'Kill a provider',
    keywords: ['group membership', 'presence'],
  },
  {
    id: 'configuration',
    title: 'Configuration',
    question: 'What are the current settings?',
    answer: 'The database writes /host and /password. Workers watch /host, and read both again when it changes.',
    task: 'Press Next to follow a change.',
    scenario: 'apps/configuration',
    fault: 'Cut a worker off from ZooKeeper',
    event: 806,
    keywords: ['configuration management'],
  },
  {
    id: 'synchronization',
    title: 'Synchronization',
    question: 'Whose turn is it?',
    answer: 'Each worker owns a numbered znode under /lock, and watches the one ahead. The lowest holds the lock.',
    task: 'Kill the holder.',
    scenario: 'apps/lock',
    fault: 'Kill the holder',
    keywords: ['taking turns'],
  },
  {
    id: 'cluster-management',
    title: 'Cluster management',
    question: 'Who gets a dead worker’s job?',
    answer: 'Workers own znodes under /workers. The master watches that list, and assigns their jobs in /shards.',
    task: 'Kill a worker, and later restart it.',
    scenario: 'apps/shard-assignment',
    fault: 'Kill a worker',
    keywords: ['rebalancing'],
  },
  {
    id: 'redundancy',
    title: 'Redundancy',
    question: 'What if a ZooKeeper server fails?',
    answer: 'Every server has the znodes and sessions. After an election, master1 reconnects and keeps /active.',
    task: 'Kill ZooKeeper’s leader.',
    scenario: 'apps/master-failover',
    fault: "Kill ZooKeeper's leader",
    keywords: ['high availability'],
  },
];

/** Texts for ZooKeeper's maintainers in a counterexample's report. */
export const MAINTAINER_TEXT = {
  releases: 'Affected releases',
  present: (versions: string): string => `The bug is in ${versions}.`,
  unreleased: 'No release is known to have this bug.',
  effect: 'What goes wrong',
  schedule: 'Schedule',
  about:
    'The table lists each step up to the violation and the Java method that performs it. Rows marked `script` are faults, operator actions, and client requests.',
  columns: ['Time', 'Actor', 'Step', 'Method'],
  shortened: (steps: number): string => `The first ${steps} steps are omitted.`,
  repeated: (steps: number): string => (steps === 1 ? '1 repeated step omitted' : `${steps} repeated steps omitted`),
  reproduce: 'Reproduce it on real servers',
  byScript:
    "This script reproduces the bug with real servers on 127.0.0.1. It needs Java and kazoo (`pip install kazoo`), and its first lines say what else it needs, and whether it has a `--control`. Without `--classpath`, it uses Debian's ZooKeeper package.",
  scriptCommand: "python3 reproduce.py --classpath 'apache-zookeeper-bin/lib/*'",
  byConfirm: (server: string): string =>
    `This command runs the schedule with a real server as ${server}, next to simulated servers that don't have the bug.`,
  unconfirmed:
    "`zablab confirm` hasn't reproduced this bug yet. To try it, run this command and choose which server is real with `--real`.",
} as const;

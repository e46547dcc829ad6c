/** Examples and exit codes at the end of each `--help`. */

/** `failure` says what exit code 1 means for the command. */
const exitCodes = (failure: string): string => `
Exit codes:
  0    success
  1    ${failure}
  2    invalid input, or nothing could be checked
  3    internal error (a bug in Zablab)
  130  interrupted with Ctrl-C
`;

const EXIT_CODES = exitCodes('an expectation failed, or an invariant was violated unexpectedly');

/** Output of `zablab` without arguments. */
export const GETTING_STARTED_HELP = `zablab page                        watch a leader election in your browser
zablab run failures/leader-crash   simulate a leader crash in the terminal
zablab lab start vote              begin the first graded lab
zablab hunt --preset 3.6.2         search for bugs in a release
zablab serve                       start an ensemble for your own ZooKeeper client
zablab --help                      list all commands
`;

export const HELP_EXAMPLES = {
  zablab: `
Examples:
  zablab page                        watch a leader election in your browser
  zablab run failures/leader-crash   simulate a leader crash in the terminal
  zablab run bugs/zookeeper-4643     watch a real bug lose a committed write
  zablab lab start vote              begin the first graded lab
  zablab hunt --preset 3.6.2         search for bugs in a release
  zablab serve                       start an ensemble for your own ZooKeeper client
  zablab help run                    show a command's options and examples, or a verb's
${EXIT_CODES}`,
  run: `
Examples:
  zablab run failures/leader-crash              run a built-in scenario
  zablab run my.yaml --seed 7 --level detail    narrate every decision and its reason
  zablab run my.yaml --preset 3.9.1 --json      simulate a release and print JSON
  zablab run my.yaml --bug none                 disable the scenario's bugs
  zablab run my.yaml --trace events.ndjson      save every event and its cause
  zablab run 'http://host/#s=basics/watch&e=9'  replay a link from the web UI
  zablab run experiments/failover --plot a.svg  answer a question with a table and a picture
  zablab run tests/ --against ../before         say what your change breaks, fixes, and costs
  generate | zablab run -                       read a scenario from stdin
  zablab run tests/ --junit results.xml         run every scenario in a directory

To write your own scenario, save these lines as my.yaml:
  name: A write survives a leader crash
  clients: [alice]
  script: [until: all serving, alice: create /motd hello, kill: leader, until: new leader]
  expect:
    - /motd = hello on leader
${EXIT_CODES}`,
  list: `
Examples:
  zablab list scenarios
  zablab list verbs                             see what a script line can do
  zablab list invariants
  zablab list rules                             see what your own bug can change
  zablab list bugs --json
  zablab list --search 'disk full'              find related scenarios and bugs
  zablab list settings                          list the zoo.cfg settings that \`zablab serve\` supports
`,
  inspect: `
Examples:
  zablab inspect /var/lib/zookeeper             check the files, and whether the server would start
  zablab inspect zk1/data zk1/datalog           read a server with a separate dataLogDir
  zablab inspect s1 s2 s3                       compare three servers and predict the next leader
  zablab inspect version-2/log.100000001        check a single file
  zablab inspect s1 s2 s3 --out incident.yaml   save a scenario that starts from these files
`,
  logs: `
Examples:
  zablab logs s1.log s2.log s3.log              diagnose an incident from each server's log
  zablab logs compose.log --level detail        read several servers from one file, with every vote
  kubectl logs zookeeper-0 | zablab logs -      read from a pipe
`,
  releases: `
Examples:
  zablab releases 3.8.0                         see whether your release can lose data
  zablab releases 3.8.0 3.9.4                   see which bugs an upgrade fixes and which it adds
`,
  hunt: `
Examples:
  zablab hunt --bug ZOOKEEPER-2845              enable a known bug and find it
  zablab hunt my-app.yaml --out found           find your application's bugs
  zablab hunt my.yaml --sweep                   find the fault that breaks your expectations
  zablab hunt my.yaml --from-script             continue your scenario at random
  zablab hunt --bug ./mine.ts                   test your own change to the protocol
  zablab hunt --preset 3.6.2 --budget 5min      search for bugs in a release
  zablab hunt --preset fixed --runs 10000       search for unknown bugs in ZooKeeper or Zablab
  zablab hunt --seeds 1..200000 --queue redis://localhost --out found
                                                use many machines (see \`zablab work --help\`)
  zablab hunt --seeds 1..8000 --shard 1/4 --out part1
  zablab hunt --merge part1 part2 part3 part4
${EXIT_CODES}`,
  work: `
Examples:
  zablab work redis://queue.example             run this on each worker machine
  zablab hunt --queue redis://queue.example --seeds 1..200000 --out found
                                                then start the hunt from any machine

Every machine needs the same build of Zablab, because workers ignore jobs from other builds.
`,
  explore: `
Examples:
  zablab explore models/ready-flag              list the results that two clients can see
  zablab explore models/one-write               check a single write under every interleaving
  zablab explore models/one-write --power-losses 1 --mode fine
  zablab explore models/two-elect               check a whole election
  zablab explore models/joining-follower --bug ZOOKEEPER-4394 --out found.yaml
  zablab replay found.yaml                      replay the shortest path to the bug (18 steps)
  zablab explore models/joining-follower --bug pr-2111
                                                show that a proposed fix doesn't work

The script runs normally until its first action, or until the say step named in \`explore: { from: ... }\`.
After that, its steps can happen at any time, and the search tries every order of events. Network and disk operations
take no time. Timeouts fire either when nothing else can happen (--waits) or early (--timeouts).
The result shows how much of each limit was used. If a limit was reached, bugs beyond it may have been missed.
${exitCodes('the search found a violation')}`,
  replay: `
Examples:
  zablab replay counterexample.yaml
  zablab replay counterexample.yaml --level detail
  zablab replay session.ndjson                  replay recorded traffic without the real clients
${exitCodes("the run doesn't reproduce")}`,
  shrink: `
Examples:
  zablab shrink counterexample.yaml             print the minimized scenario
  zablab shrink counterexample.yaml --out small.yaml
  zablab replay small.yaml

If you press Ctrl-C, you get the smallest scenario found so far.
${exitCodes("the scenario doesn't reproduce its violation")}`,
  explain: `
Examples:
  zablab explain bugs/zookeeper-4643            see how a known bug loses a write
  zablab explain my.yaml --preset 3.8.0         find where a release first differs from the fixed preset
  zablab explain counterexample.yaml --json
  zablab explain found.yaml --against ../old    find the line that makes this checkout differ

\`explain\` lists the steps that lead to the violation, and then compares the run with the same run
without its bugs. If no bug is enabled, it looks for the smallest change that prevents the violation.
${exitCodes("the runs don't differ, or no change prevents the violation")}`,
  report: `
Examples:
  zablab report counterexample.yaml --out report
  zablab report counterexample.yaml --out report --onset 50

Files:
  story.md                the narration
  space-time.svg          a message sequence diagram
  onset.svg               a chart of how many random continuations fail from each point in the run
  shiviz.log              a log for https://bestchai.bitbucket.io/shiviz/
  trace.ndjson            every event
  junit.xml, result.json  the result, for CI
  maintainers.md          for a bug in a release: the ZooKeeper methods involved and how to reproduce it on a real server

If you press Ctrl-C, the files written so far are kept.
${exitCodes("the run doesn't violate any invariant")}`,
  facts: `
Examples:
  zablab facts
  zablab facts ELEC
  zablab facts --json
`,
  labSheet: `
Examples:
  zablab lab sheet winners reads                write 30 variants of two problems to sheet/
  zablab lab sheet entries own.yaml --seeds 1..120 --secret winter --out exam
                                                add your own problem, and choose the secret
`,
  labStart: `
Examples:
  zablab lab start vote                         create vote/vote.ts for you to complete
  cd vote && npm install && npm test
  zablab lab start find handouts/alice --secret winter
                                                create lab 6 with four bugs chosen for Alice
`,
  labGrade: `
Examples:
  zablab lab grade alice                        grade alice/vote.ts
  zablab lab grade . --step 2 --seed 7          repeat one run of the "log" lab
  zablab lab grade submissions --lab vote --secret winter --out grades --csv grades.csv
                                                grade a whole class, one subdirectory per student
${exitCodes("a submission is missing, wasn't graded, or didn't get full points")}`,
  page: `
Examples:
  zablab page
  zablab page quorum.yaml                       watch this file's run, and rerun it at each save
  zablab page runs/me-log-4.trace.json          step through a run of lab 7, and follow the next test
  zablab page --out public                      export it for your own host, then set ZABLAB_PAGE to its URL
  zablab page --include course --out public     export it with your own course, lessons, and labs
`,
  confirm: `
Examples:
  zablab confirm bugs/zookeeper-4643
  zablab confirm found
  zablab confirm counterexample.yaml --real s3 --jar apache-zookeeper-3.9.4-bin
  zablab confirm bugs/zookeeper-4643 --real s1 --record real.ndjson
  zablab replay real.ndjson                     replay that recording without Java

Works with ZooKeeper 3.6 to 3.10. Requires Java 11 or later (17 for 3.10), including its debugging (JDWP) library.
${exitCodes("the real server didn't confirm the model's result")}`,
  serve: `
Examples:
  zablab serve                                  start three servers on ports 2181, 2182, and 2183
  zablab serve zoo.cfg --preset 3.8.0           use your own configuration and a release's bugs
  zablab serve --check zoo.cfg                  check whether a real server would start with this file
  zablab serve failures/leader-crash            connect to a running scenario
  zablab serve --record session.ndjson          record the session for \`zablab replay session.ndjson\`
  zablab serve --app nn1=3181 --app nn2=4181    give two applications their own ports
  zablab fault "kill: leader"                   inject a fault from another terminal
${EXIT_CODES}`,
  fault: `
Examples:
  zablab fault                                  show the status of the servers and clients
  zablab fault "kill: leader"
  zablab fault "start: s3"
  zablab fault "cut-off: w"                     disconnect the application w (from serve --app w)
  zablab fault "partition: [[leader, w]]"
  zablab fault "lose-reply: {client: w, op: create}"
  zablab fault "heal: all"
  zablab fault "pause: leader"                  undo this with "resume: s3"

In a partition, whatever you don't list forms one more group, including real clients (\`outside\`).
See docs/reference/verbs.md for the full list of verbs.
`,
  bench: `
Examples:
  zablab bench
  zablab bench --quick --json
  zablab bench hunt                                       time how quickly hunts find well-known bugs (takes minutes)
  zablab bench all-bugs --runs 300 --results bugs.json    count the bugs that 300 seeds find (takes an hour, but can be resumed)
  zablab bench gateway                                    compare with real ZooKeeper, if the Debian package is installed
`,
} as const;

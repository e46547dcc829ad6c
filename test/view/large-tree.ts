/**
 * A scenario with `thousands` thousand znodes, in folders of up to 10,000. Once /ready exists, s1 is stale, and a
 * client keeps writing.
 */
export function largeTree(thousands: number): string {
  const folders = Array.from({ length: Math.ceil(thousands / 10) }, (_, folder) => {
    const creates = Array.from({ length: 500 }, (__, i) => `create /d${folder}/n$it-${i} x`).join('; ');
    return `  - alice: create /d${folder}\n  - repeat: ${2 * Math.min(10, thousands)}\n    do:\n      - alice: multi { ${creates} }`;
  });
  return `name: A large tree
clients: [{ name: alice, servers: s3, timeout: 30s }]
script:
  - until: all serving
${folders.join('\n')}
  - wait: 1s
  - isolate: s1
  - workload: { clients: alice, do: set /d0/n2-77 $n, rate: 10/s }
  - wait: 1s
  - alice: create /ready
  - wait: 60s
`;
}

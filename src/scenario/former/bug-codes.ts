/** The catalog codes, such as `A3`, by which a stored scenario or link may name a bug. A new bug gets none. */

/** Each code with its bug's ID. A number stands for that ZOOKEEPER issue. */
const CODES = `
  A1=3911 A2=4646 A3=4643 A4=4685 A5=4394 A6=3023 A7=2845 A8=4712 A11=3642 A12=5094 A14=3104 A15=2355 A16=3598
  A17=1282 A18=962 A19=1319 A20=4925 A21=drain-after-fast-forward A22=2678 A23=2872 B1=1154 B2=1156 B4=1549 B5=3701
  B6=2325 B7=2418 B10=3231 B11=3056 C1=335 C3=1343 C5=1653 C6=2307 C7=1419 C8=1514 C11=2959 C12=1277 C13=975 D1=1208
  D2=1496 D3=1367 D5=2926 D7=3863 E1=1090 E2=3127 E3=3125 E4=3145 E5=1573 E6=snapshot-named-at-end E7=3534 F1=1863
  F2=4537 F3=1412 F4=2684 F7=4475 F9=retry-duplicates F10=4508 F11=4921 G1=2172 G2=2212 G4=old-quorum-only
  H1=first-snapshot-not-fsynced H2=snapshot-overwrites-its-like H3=recovered-log-not-fsynced H4=rolled-log-not-fsynced
  H5=log-read-across-holes H6=database-kept-after-log-failure H7=epoch-frozen-before-file H8=newer-epoch-ignored
  H9=child-lost-on-replay H10=session-owned-by-server H11=log-kept-beyond-snapshot H12=truncation-keeps-next-larger
  H13=truncation-across-epochs H14=purge-before-snapshot-synced H15=truncation-of-acked H16=root-under-two-names
  H17=2332 H18=log-behind-partial-record H19=truncation-oldest-first H20=proposed-config-in-force
  H21=torn-middle-refused H22=2003 H23=joins-by-next-config H24=best-vote-never-repeated H25=sequence-number-sticks
  H26=read-only-serves-uncommitted H27=write-waits-for-old-voters H28=cleanup-deletes-replacement
  H29=joiner-blocks-election H30=joiner-round-ignored H31=epoch-by-old-voters H32=leader-keeps-unlogged-write
  H33=ended-session-writes H34=promoted-observer-skips-log H35=acked-write-never-commits H36=unsaved-config
  H37=pending-config-skipped H38=late-reconfig O1=2590 O2=2623 O3=4026 O4=4743 O5=delete-container-undecoded O6=4915
  O7=4240 O8=reconfig-without-header O9=release-3.8.0 O10=reconfig-behind-commit O15=pending-acl-ignored
  O16=read-only-needs-local-sessions O17=4306 O18=throttled-set-watches O19=4728 O20=upgraded-session-ignored
  P1=pr-1848 P2=pr-1930 P3=pr-1993 P4=pr-2111 S9=trunc-snapshot-not-fsynced T1=ack-before-fsync
  T2=commit-with-minority T3=out-of-order-commit T4=vote-without-epoch T5=no-discovery T6=broadcast-to-acked-only
  T7=uptodate-commit-point T9=no-stepdown T11=lossy-channel T13=leader-applies-on-propose T15=ephemerals-not-deleted
  T16=no-lastzxid-check T17=watch-after-read T18=event-after-reply T19=watch-not-rearmed T20=herd-lock
  T21=lock-without-fencing T22=follower-clock-expiry T23=session-moved-unchecked T24=snapshot-read-uncommitted
  T26=fsync-lies T27=lead-when-woken T27-barrier=leave-at-once T27-queue=take-when-read T28=no-ahead-check
  T30=log-before-propose T31=client-forgets-zxid T32=pending-child-uncounted T33=numbered-by-children
  T34=close-goes-by-path T35=close-without-a-word T36=touches-untold T37=reconfig-unasked T38=two-acks-suffice W1=4466
  W2=4471 W3=4655 W4=4799
`;

const IDS = new Map(
  [...CODES.matchAll(/(\S+)=(\S+)/g)].map(([, code = '', id = '']) => [
    code.toLowerCase(),
    id.replace(/^\d+$/, 'ZOOKEEPER-$&'),
  ]),
);

/** Replaces each code, in any case, with its bug's ID. */
export function replaceBugCodes(names: readonly string[]): string[] {
  return names.map((name) => IDS.get(name.trim().toLowerCase()) ?? name);
}

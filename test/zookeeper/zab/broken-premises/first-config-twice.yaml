name: Two leaders give the first configuration different versions
ensemble: { reconfigEnabled: true, skipACL: true }
start: none
liveWithin: 3s
script:
  - hold: { type: UPTODATE, to: s1, optional: true }
  - start: s1, s3
  - until: s3 serving
  - kill: s1, s3
  - hold: { type: UPTODATE, to: s2, optional: true }
  - start: s1, s2
  - until: s1 serving
  - kill: s1, s2
  - start: s2, s3
  - until: s2, s3 serving
  - start: s1
  - calm: all
  - wait: 4s

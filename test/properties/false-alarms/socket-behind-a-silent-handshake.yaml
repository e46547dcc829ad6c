name: A closed socket waits behind a silent handshake
about: >
  s2 loses power between connecting to s3's election port and introducing itself. s3's listener waits for that handshake, so a connection that s1
  opens and closes stays in the backlog. That isn't a leak.
check: [I-RULE]
timing: simple
clients:
  - { name: alice, servers: s1, timeout: 6s }
  - { name: bob, servers: s2, timeout: 6s }
script:
  - until: all serving
    within: 5s
  - until: alice is connected
  - until: bob is connected
  - wait: 1s
  - alice: create -e /owner alice
    expect: /owner
  - until: /owner exists on all
  - bob: get -w /owner
    expect: alice
  - kill: alice
  - until: bob noted client-event path=/owner event=NodeDeleted
    within: 20s
  - until: /owner missing on all
  - say: That's the end. /owner is gone from every server, and Bob knows it.
until: 17739.575ms
clicks:
  - { at: 10003.759ms, start: alice }
  - { at: 10007.462ms, open: bob }
  - { at: 10007.463ms, bob: 'multiread { get /b/b }' }
  - { at: 10407.465ms, alice: create /ab }
  - { at: 10407.566ms, alice: reconfig -remove 3 }
  - { at: 10407.767ms, bob: create /b }
  - { at: 10436.77ms, alice: close }
  - { at: 10436.871ms, bob: create /b/b }
  - { at: 10437.372ms, alice: 'multi { }' }
  - { at: 10437.373ms, kill: s2 }
  - { at: 10437.374ms, start: s2 }
  - { at: 10437.375ms, alice: 'multi { create -t 296 /b/ab v30v30v30v30v30v30v30v30v30v30v30v30v30v30 }' }
  - { at: 10438.625ms, power-loss: { server: s2, keep: drawn, torn: true, middle: true } }
  - { at: 10838.627ms, open: alice }
  - { at: 10888.33ms, start: s2 }
  - { at: 13388.333ms, alice: delete /b/b }
  - { at: 13388.534ms, alice: create /b/ab }
  - { at: 13388.935ms, alice: 'multiread { getChildren /b }' }
  - { at: 13389.236ms, alice: close }
  - { at: 13389.337ms, alice: create -e /ab/b "" }
  - { at: 13389.338ms, alice: set /ab v53v53v53v53v53v53v53v53v53v53v53v53v53v53 }
  - { at: 13399.539ms, kill: s1 }
  - { at: 13399.54ms, start: s1 }
  - { at: 13399.541ms, open: alice }
  - { at: 13400.76ms, kill: s1 }
  - { at: 13406.063ms, start: s1 }
  - { at: 14238.941ms, calm: all }
  - { at: 14479.781ms, alice: stat -w /late }
  - { at: 14479.782ms, alice: get -w /a }
  - { at: 14479.783ms, alice: getChildren -w / }
  - { at: 14479.784ms, bob: addWatch -m PERSISTENT /a }
  - { at: 14509.785ms, disconnect: alice }
  - {
      at: 14510.786ms,
      bob: 'multi { create /a end; set /b end; create /a/x end; create /a/y end; create /b/z end; create /late end }',
    }
  - { at: 14710.787ms, bob: set -n /a }
  - { at: 14740.788ms, alice: 'multiread { get /a; get /b/none; getChildren /b }' }
  - { at: 14740.789ms, bob: get /own }
  - { at: 14740.79ms, bob: set /ab v82v82v82v82v82v82v82v82v82v82v82v82v82 }
  - { at: 14741.091ms, bob: set -b /b/ab AP9U }

name: An ip ACL admits a client whose address the scenario gives
check: I-REF
timing: simple
clients: [{ name: alice, address: 192.0.2.1 }]
script:
  - until: all serving
  - alice: create /a x ip:192.0.2.1:cdrwa
  - alice: set /a y
    expect: ok

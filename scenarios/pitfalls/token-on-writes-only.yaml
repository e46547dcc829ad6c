# yaml-language-server: $schema=../scenario.schema.json
name: Sending the fencing token only with writes
about: >
  Bob and Carol take a lock, read the number of seats sold from a database, and write it back plus one. Two znodes stand in for that database:
  /seats is the count, and the version of /token is the newest token that it has seen.
clients: [{ name: bob, servers: s1 }, { name: carol, servers: s1 }]
script:
  - until: all serving
  - carol: multi { create /seats 0; create /token 0 }
  - bob: create -e /lock
  - wait: 1s
  - say: Bob holds the lock with token 0. Every write carries a token, so he expects the database to stop him if he loses the lock.
  - { bob: get /seats, expect: '0' }
  - expire: bob
  - until: bob is closed
  - carol: create -e /lock
  - { carol: get /seats, expect: '0' }
  - say: Carol holds the lock with token 1, but her read didn't tell the database. Bob, who was only slow, now sends his write.
  - open: bob
  - { bob: 'multi { check -v 0 /token; set /seats 1 }', expect: ok }
  - { carol: 'multi { set -v 0 /token 1; set /seats 1 }', expect: ok }
  - say: Both writes passed the fence, so two sales count as one. Next, Carol loses the lock, but Bob presents token 2 before he reads.
  - { carol: get /seats, expect: '1' }
  - expire: carol
  - until: carol is closed
  - bob: create -e /lock
  - bob: set -v 1 /token 2
  - { bob: get /seats, expect: '1' }
  - open: carol
  - { carol: 'multi { check -v 1 /token; set /seats 2 }', expect: BADVERSION }
  - { bob: 'multi { check -v 2 /token; set /seats 2 }', expect: ok }
  - say: >-
      Carol was fenced out in time. Under an exclusive lock, send your token with every request, starting with your first read. The database
      must check it, save it, and handle the request in one atomic step.
begin: /lock exists on all && bob is idle
beats:
  - say: >
      Bob thinks a token on each write is enough.
      To sell a seat, he takes the lock, reads the count, and writes it back plus one. Two znodes stand in for a
      database: /seats is the count, and /token is the newest fencing token that it has seen.
    figure: clients
    draw: []
    show: [bob, carol]
    panes: [znodes]
    until: bob got 0 from get
  - say: >
      Carol has taken over the lock.
      Bob's session expired. Both have read 0 from /seats. Their reads carried no token, so /token is still 0.
      Bob will reconnect and write with token 0, and then Carol will write with token 1.
    show: [bob, carol]
    panes: [znodes]
    setup: { until: carol got 0 from get }
    ask: Will the database refuse Bob's write?
    answers:
      Yes, his token is old:
        when: bob got BADVERSION
        why: The database hasn't seen Carol's token yet, so Bob's 0 is still the newest.
      No, both writes pass:
        when: bob got ok from multi && carol got ok from multi
        why: Carol's read didn't tell the database about her token.
    until: carol got ok from multi
    after: >
      Two sales count as one.
      Bob and Carol each sold a seat, but /seats says 1.
  - say: >
      The cure is to send the token with reads too.
      Under an exclusive lock, present it with every request, starting with your first read. Now Carol loses the lock,
      and Bob presents token 2 before he reads. Her late write is refused, so only his sale happens.
    show: [bob, carol]
    panes: [znodes]
    until: bob got ok from multi

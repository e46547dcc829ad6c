# yaml-language-server: $schema=../scenario.schema.json
name: Atomic updates with multi
about: >
  A multi is one transaction with several operations. Either all of them happen under one zxid, or none does. If one operation fails, it returns its
  error. Earlier operations return OK and later ones return RUNTIMEINCONSISTENCY, but none of them takes effect. A check changes nothing, but makes
  the whole multi depend on a version that the client has read.
clients:
  - name: alice
    servers: s1
  - name: bob
    servers: s2
script:
  - until: all serving
    within: 5s
  - alice: multi { create /accounts; create /accounts/a 100; create /accounts/b 0 }
    expect: ok
  - alice: multi { set -v 0 /accounts/a 70; set -v 0 /accounts/b 30 }
    expect: ok
  - bob: sync /accounts
  - bob: multiread { get /accounts/a; get /accounts/b; get /accounts/c; getChildren /accounts }
    expect: '70; 30; NONODE; a, b'
  # Bob assumes that nothing has changed. His first operation would succeed on its own.
  - bob: multi { set -v 1 /accounts/b 90; set -v 0 /accounts/a 10 }
    expect: BADVERSION
  - bob: get -s /accounts/b
    expect: '30'
  # One multi can create, change, and delete a znode, and sequence numbers keep counting within it.
  - alice: multi { create -s /accounts/log-; create -s /accounts/log-; delete /accounts/log-0000000002 }
    expect: ok
  - alice: multi { check -v 1 /accounts/a; create2 /accounts/checked }
    expect: ok
  - alice: ls /accounts
    expect: a, b, checked, log-0000000003
expect:
  - /accounts/a = 70 on all
  - /accounts/checked exists on all
  - /accounts/log-0000000003 exists on all
  - same tree on all
begin: all serving && alice is connected

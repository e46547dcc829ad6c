# yaml-language-server: $schema=../scenario.schema.json
name: Quotas
about: >
  A quota limits the number of znodes and bytes in a subtree. The quota is stored in the tree itself, and every server tracks usage on its own.
  Exceeding a soft limit only logs a warning. Exceeding a hard limit fails the write, if the configuration enforces quotas.
ensemble:
  enforceQuota: true
clients:
  - name: alice
    servers: s1
script:
  - until: all serving
    within: 5s
  - alice: create /app 12345
    expect: /app
  - alice: setquota -N 3 /app # the count includes /app itself
    expect: ok
  - alice: setquota -B 20 /app
    expect: ok
  - alice: listquota /app
    expect: count=-1,bytes=-1=;byteHardLimit=20;countHardLimit=3 used count=1,bytes=5
  - alice: create /app/a 12345
    expect: /app/a
  - alice: create /app/b
    expect: /app/b
  - alice: create /app/c
    expect: QUOTAEXCEEDED
  - alice: set /app/b 12345678901
    expect: QUOTAEXCEEDED
  - alice: set /app/b 1234567890
    expect: ok
  - alice: setquota -n 3 /app/a # quotas can't be nested
    expect: BADARGUMENTS
  - alice: listquota /app
    expect: count=-1,bytes=-1=;byteHardLimit=20;countHardLimit=3 used count=3,bytes=20
  - alice: delquota -N /app
    expect: ok
  - alice: create /app/c
    expect: /app/c
  - alice: delquota /app
    expect: ok
  - alice: listquota /app
    expect: NONODE
expect:
  - /zookeeper/quota/app missing on all
  - same tree on all
begin: /app/b exists on leader && alice is idle

name: A server disconnects a client that sends deleteContainer
about: The client provoked that, so its lost connection needs no fault (OP-20).
check: [I-CAUSE]
clients: [alice]
script:
  - until: all serving
  - alice: ls /
  - wait: 60s
  - alice: deletecontainer /none
    expect: CONNECTIONLOSS
  - wait: 5s
  - alice: ls /

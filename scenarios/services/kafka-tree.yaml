# yaml-language-server: $schema=../scenario.schema.json
name: A Kafka tree
about: >
  Kafka kept its brokers, topics, and partitions in a tree like this one. Broker 3 leaves while s1 is cut off, so s1 still lists it, and still names
  it as one partition's leader. In Znodes, press "2 differ" to see both differences.
clients:
  - { name: kafka1, servers: s3, timeout: 30s }
  - { name: kafka2, servers: s2, timeout: 30s }
  - { name: kafka3, servers: s3, timeout: 30s }
begin: /brokers/topics/users exists on all && kafka3 is closed
script:
  - until: all serving
  - kafka1: >-
      multi { create /admin; create /admin/delete_topics; create /brokers; create /brokers/ids; create /brokers/topics;
      create /cluster; create /cluster/id '{"version":"1","id":"q1Sh-9_ISia_zwGINzRvyQ"}';
      create /config; create /config/brokers; create /config/changes; create /config/topics; create /consumers;
      create /controller_epoch 7; create /isr_change_notification; create /latest_producer_id_block '{"version":1,"broker":1}' }
  - kafka1: create -e /controller '{"version":1,"brokerid":1,"timestamp":"1700000000000"}'
  - kafka1: create -e /brokers/ids/1 '{"version":5,"host":"kafka-1.example.com","port":9092}'
  - kafka2: create -e /brokers/ids/2 '{"version":5,"host":"kafka-2.example.com","port":9092}'
  - kafka3: create -e /brokers/ids/3 '{"version":5,"host":"kafka-3.example.com","port":9092}'
  - repeat: [audit, billing, clicks, emails, events, inventory, invoices, logins, metrics, orders, payments, payouts, refunds, reviews, searches, shipments, signups, tickets, users]
    do:
      - kafka1: >-
          multi { create /brokers/topics/$it '{"version":3}'; create /brokers/topics/$it/partitions;
          create /brokers/topics/$it/partitions/0;
          create /brokers/topics/$it/partitions/0/state '{"controller_epoch":7,"version":1,"leader_epoch":0,"leader":1,"isr":[1,2]}';
          create /brokers/topics/$it/partitions/1;
          create /brokers/topics/$it/partitions/1/state '{"controller_epoch":7,"version":1,"leader_epoch":0,"leader":2,"isr":[1,2]}';
          create /brokers/topics/$it/partitions/2;
          create /brokers/topics/$it/partitions/2/state '{"controller_epoch":7,"version":1,"leader_epoch":0,"leader":1,"isr":[1,2]}';
          create /brokers/topics/$it/partitions/3;
          create /brokers/topics/$it/partitions/3/state '{"controller_epoch":7,"version":1,"leader_epoch":0,"leader":2,"isr":[1,2]}';
          create /brokers/topics/$it/partitions/4;
          create /brokers/topics/$it/partitions/4/state '{"controller_epoch":7,"version":1,"leader_epoch":0,"leader":1,"isr":[1,2]}' }
  - kafka1: set /brokers/topics/users/partitions/2/state '{"controller_epoch":7,"version":1,"leader_epoch":0,"leader":3,"isr":[1,2,3]}'
  - kafka2: get -w /controller
  - wait: 1s
  - isolate: s1
  - kafka3: delete /brokers/ids/3
  - kafka1: set /brokers/topics/users/partitions/2/state '{"controller_epoch":7,"version":1,"leader_epoch":1,"leader":1,"isr":[1,2]}'
  - kafka1: get -w /brokers/topics/users/partitions/2/state
  - wait: 1s
  - check: /brokers/ids/3 exists on s1
  - kafka3: close
  - kafka2: get /brokers/topics/users/partitions/2/state
  - wait: 5s

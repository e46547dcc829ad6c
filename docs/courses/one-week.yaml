# For a distributed systems class that gives ZooKeeper one lecture.
title: ZooKeeper in one week
about: What ZooKeeper is for, how it keeps a write safe, and what its clients can rely on.
goal: You’ll be able to *explain ZooKeeper’s guarantees*, and where they end.
parts:
  - title: Before the lecture
    stops:
      - lessons/who-brings-the-soup # What is ZooKeeper for?
      - lessons/01-the-machine-in-both-pairs # Why two out of three is enough
      - lessons/02-one-two-done # How a write is committed
      - lessons/03-did-it-happen # Did my write go through?
  - title: In the lecture
    stops:
      - failures/leader-crash # Leader crash
      - failures/leader-in-minority # Leader in the minority
  - title: After the lecture
    stops:
      - lessons/08-bob-in-the-rain # Stale reads and sync
      - lessons/09-a-flag-that-flies-once # Watching for changes
      - lessons/10-bobs-chair # Sessions and ephemeral znodes
      - lessons/11-the-table-by-the-window # Locks and fencing
      - labs/happen # Lab 0: Partitions and stale reads

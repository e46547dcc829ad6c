# A project for a class that teaches Raft. The lab's grader accepts Raft, Zab, and Paxos.
title: Build a replicated log
about: See how ZooKeeper solves the same problem as Raft. Then write a log of your own, and test it against crashes and partitions.
goal: You’ll have *a replicated log that survives crashes*, and know why it does.
parts:
  - title: Replicating a write
    stops:
      - lessons/01-the-machine-in-both-pairs # Why two out of three is enough
      - lessons/02-one-two-done # How a write is committed
      - lessons/03-did-it-happen # Did my write go through?
  - title: Changing leaders
    stops:
      - lessons/04-who-gets-the-crown # Who becomes the leader?
      - lessons/05-two-crowns # Two leaders at once
      - lessons/07-lightning # Power loss and fsync
  - title: Where Zab differs
    stops:
      - lessons/an-epoch-nobody-led # Discovery and new epochs
      - lessons/on-two-disks # Synchronizing the followers
      - raft # Zab beside Raft
  - title: The project
    stops:
      - lessons/why-not-paxos # Why not Paxos?
      - labs/log # Lab 7: Build Raft, Zab, or Paxos

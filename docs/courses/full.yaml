# The course that Learn shows by default. It names every built-in lesson and lab.
title: How ZooKeeper works
about: From your first znode to the Zab paper. Predict what happens, watch the simulator run it, and then take on a challenge.
goal: You’ll be able to *read the ZooKeeper and Zab papers*, and write a correct recipe.
extras: true
parts:
  - title: Keeping a note safe
    stops:
      - warm-up # The home page's game
      - lessons/01-the-machine-in-both-pairs # Why two out of three is enough
      - lessons/02-one-two-done # How a write is committed
      - lessons/03-did-it-happen # Did my write go through?
      - labs/happen # Lab 0: Partitions and stale reads
      - lessons/04-who-gets-the-crown # Who becomes the leader?
      - labs/vote # Lab 1: Leader election and quorums
      - lessons/05-two-crowns # Two leaders at once
      - lessons/06-a-fourth-for-free # Three servers, four, or five?
      - lessons/07-lightning # Power loss and fsync
      - labs/order # Lab 2: Crash recovery and fsync
  - title: Building on it
    stops:
      - lessons/who-brings-the-soup # What is ZooKeeper for?
      - lessons/08-bob-in-the-rain # Stale reads and sync
      - lessons/09-a-flag-that-flies-once # Watching for changes
      - lessons/10-bobs-chair # Sessions and ephemeral znodes
      - lessons/counting-guests # Versions and safe retries
      - lessons/half-a-menu # Changing several znodes safely
      - lessons/11-the-table-by-the-window # Locks and fencing
      - lessons/your-own-recipe # Write your own recipe
      - labs/lock # Lab 4: A distributed lock
      - lessons/three-more-recipes # Readers, barriers, and queues
      - labs/repair # Lab 5: An exactly-once work queue
  - title: Inside Zab
    stops:
      - lessons/an-epoch-nobody-led # Discovery and new epochs
      - lessons/on-two-disks # Synchronizing the followers
      - labs/sync # Lab 3: Log synchronization
      - lessons/12-the-day-they-forgot # A real bug that lost data
      - lessons/a-moment-that-never-was # Fuzzy snapshots
      - lessons/why-not-paxos # Why not Paxos?
      - zab # Zab on one page
      - lessons/a-cafe-in-every-city # Scaling, observers, and ACLs
      - lessons/13-now-you # Break the ensemble yourself
      - labs/find # Lab 6: Finding consensus bugs
      - labs/log # Lab 7: Build Raft, Zab, or Paxos

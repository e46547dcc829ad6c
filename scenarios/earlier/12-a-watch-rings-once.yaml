# yaml-language-server: $schema=../scenario.schema.json
name: A watch fires once
about: >
  A watch fires once to say that a znode changed, but doesn't include the new value. A client can miss intermediate values, but not the
  latest one.
timing: simple
clients: [{ name: alice, servers: s1, timeout: 12s }, { name: bob, servers: s2 }]
script:
  - until: all serving
    within: 10s
  - until: alice is connected
  - until: bob is connected
  - bob: create /parcel sent
    expect: /parcel
  - link: { from: s1, to: alice, latency: 10ms }
expect:
  - /parcel = sent on all
beats:
  - say: >
      You're waiting for a parcel. You could look out the window every minute, or ask a neighbor to call when it arrives. Which would you
      rather do all day?
    show: stage
    until: /parcel = sent on all && alice is connected
  - say: >
      Alice reads /parcel and sets a watch. That asks her server to notify her when the znode changes. She's far away, so messages take a
      while to reach her.
    show: alice
    do: { alice: get -w /parcel }
    until: 2s
  - say: The parcel arrives, and Bob updates /parcel.
    show: bob
    do: { bob: set /parcel arrived }
    until: EVENT from s1 to alice in flight
  - say: >
      The watch fires. Her server sends an event saying that /parcel changed, but she has to read it to get the new value. The event always
      arrives before she can see that value.
    show: [s1, alice]
    until: 2s
  - say: Alice goes to get her shoes. Meanwhile, someone steals the parcel.
    show: bob
    do: { bob: set /parcel stolen }
    ask: Will the watch fire again?
    answers:
      Yes, the znode changed again:
        when: EVENT from s1 to alice in flight
        why: The server removed the watch when it fired, and she hasn't set a new one.
      No: otherwise
    until: 9ms
  - say: >
      A watch only fires once. Alice reads again and sets a new watch in the same request. She sees "stolen" and never finds out that the
      parcel had arrived.
    show: alice
    do: { alice: get -w /parcel }
    until: 2s
  - say: >
      With her new watch set, Alice enters a tunnel. Cut her off from the servers.
    show: alice
    do: { partition: [[alice]] }
    until: alice is connecting
  - say: The parcel turns up while she's offline. No event can reach her now.
    show: bob
    do: { bob: set /parcel found }
    until: /parcel = found on s1
  - say: Alice leaves the tunnel and reconnects.
    show: alice
    do: { heal: all }
    until: alice is connected
  - say: The change happened while she was offline.
    show: [s1, alice]
    ask: Will she be notified?
    answers:
      No, she missed it:
        when: otherwise
        why: Her client resends its watches and last zxid. The server sees that /parcel has changed since then and fires the watch.
      Yes, the watch fires now: EVENT from s1 to alice in flight
    until: 5ms
  - say: >
      A watch tells you to read again. You may miss some values, but you'll know there was a change.
    show: story
try:
  Have Bob change /parcel three times in a row:
    - alice: get -w /parcel
    - bob: set /parcel one
    - bob: set /parcel two
    - bob: set /parcel three
next: lessons/11-the-table-by-the-window

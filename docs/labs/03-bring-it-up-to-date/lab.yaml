extends: sync
hints:
  - >
    Start by always returning `SNAP`. Then find the cases in which you can safely do better.
  - >
    A zxid that's smaller than the leader's isn't necessarily in the leader's history. Look for it in `committedLog`.
  - >
    Use `DIFF` if the leader has the follower's last transaction. Use `TRUNC` if the follower is past the leader's last transaction, in the same epoch.
    Otherwise, use `SNAP`.

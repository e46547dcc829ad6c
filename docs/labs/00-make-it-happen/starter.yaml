# Lab 0. Write the lines that reach each goal.

# Solved for you: a second epoch begins.
public-1-an-example:
  - kill: leader

# s2 and s3 are leaders at the same time.
public-2-two-leaders:
  - wait: 1s

# Alice's write succeeds, but the follower s1 never logs it.
public-3-one-has-never-had-it:
  - wait: 1s

# Bob, on s1, reads the old value after Alice's write succeeds.
public-4-yesterdays-news:
  - wait: 1s

# A server rejoins with an uncommitted write, and truncates it.
public-5-cut-it-off:
  - alice: set /door shut

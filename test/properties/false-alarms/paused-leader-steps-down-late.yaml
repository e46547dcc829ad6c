name: A paused leader misses its deadline for stepping down
about: >
  The leader's followers leave while it's paused. It counts ticks, so its deadline starts only when it resumes.
check: [I-RULE, I-CAUSE]
timing: simple
ensemble: { tickTime: 200ms, syncLimit: 3, initLimit: 5 }
script:
  - until: all serving
  - pause: s3
  - wait: 10s
  - resume: s3
  - wait: 5s

name: The servers delete a container that was written to
about: No answer after the first says that /c1 is a container. It stays without children, so the leader deletes it.
timing: simple
mode: coarse
ensemble: { containerCheckInterval: 500ms, containerMaxNeverUsedInterval: 2s }
clients:
  - c1
script:
  - until: c1 is connected
  - c1: create -c /c1 v14
  - c1: set /c1 v16
  - wait: 24s
  - c1: getChildren /

name: A standalone server restarts its session timeouts while it loads
about: The server expires a session one timeout after it loaded its data, which is just before it began to serve.
check: I-REF
seed: generated 8002985
timing: simple
mode: fine
ensemble:
  servers: 1
  observers: 0
  tickTime: 151ms
  initLimit: 25
  syncLimit: 3
  cnxTimeout: 500ms
  maxNotificationInterval: 676ms
  extendedTypesEnabled: true
  enforceQuota: true
  containerCheckInterval: 178ms
  containerMaxNeverUsedInterval: 2s
  snapshotSizePermille: 188
  forceSnapshotSync: false
  snapCount: 4
  purgeInterval: 1824ms
  standaloneEnabled: true
  minSessionTimeout: 603ms
  maxSessionTimeout: 2434ms
  maxClientCnxns: 49
network: { retransmit: 50ms, keepalive: 526ms }
clients:
  - { name: c1, timeout: 4s, connectDelay: 2ms }
  - { name: c2, timeout: 601ms, connectDelay: 100ms, shuffle: true }
  - { name: c3, timeout: 4s, connectDelay: 100ms }
until: 9665.005ms
script:
  - c3: create /b
    async: true
    at: 1042.168ms
  - c1: create /a
    async: true
    at: 1060.768ms
  - open: c2
    async: true
    at: 1460.769ms
  - c3: multi { create -c -b /a/a AP8J; delete /a; delete /a; create /a/a v9 }
    async: true
    at: 1468.969ms
  - c2: create -e /a/a v11v11v11v11v11v11v11v11v11v11v11v11v11v11
    async: true
    at: 1475.069ms
  - c2: setAcl -v 1 /a world:anyone:cdrwa
    async: true
    at: 1479.969ms
  - c2: set -v 0 -b /b AP8P
    async: true
    at: 1480.269ms
  - c2: set /a ""
    async: true
    at: 1497.269ms
  - c2: set /b v19
    async: true
    at: 1500.169ms
  - c1: whoami
    async: true
    at: 1504.669ms
  - c3: set -n /a
    async: true
    at: 1507.169ms
  - c2: delete /b
    async: true
    at: 1513.369ms
  - open: c3
    async: true
    at: 1514.069ms
  - c1: set -v 0 -b /a AP8f
    async: true
    at: 4514.069ms
  - kill: s1
    at: 4514.406ms
  - c1: multi { create -t 14 /b/a v33 }
    async: true
    at: 4514.406ms
  - c1: create -s -e /a ""
    async: true
    at: 4514.406ms
  - start: s1
    at: 4577.706ms
  - c1: whoami
    async: true
    at: 5555.519ms
  - c1: create /b
    async: true
    at: 5558.319ms
  - c1: create /b
    async: true
    at: 5558.819ms
  - c3: set /a v112
    async: true
    at: 5562.119ms
  - open: c2
    async: true
    at: 6474.519ms
  - c1: sync /a/b
    async: true
    at: 6474.519ms
  - c3: addWatch -m PERSISTENT_RECURSIVE /
    async: true
    at: 6474.619ms
  - c3: create -s -e /a/a ""
    async: true
    at: 6474.919ms
  - c3: sync /b
    async: true
    at: 6475.019ms
  - c3: ls -R -w /a
    async: true
    at: 6501.019ms
  - c3: setAcl -v 1 /a world:anyone:cdrwa
    async: true
    at: 6501.319ms
  - c3: multi { create2 /a/a v134v134v134v134v134v134v134v134v134v134v134v134v134v134v134v134v134v134; create2 -s /a/a v134 }
    async: true
    at: 6504.419ms
  - c1: sync /b
    async: true
    at: 6505.719ms
  - c3: create /acl
    async: true
    at: 6508.719ms
  - c1: multi { set /a v141; set /b v141 }
    async: true
    at: 6508.719ms
  - c3: set -n /b
    async: true
    at: 7131.72ms
  - delay: { from: s1, to: c1, by: 206ms }
    at: 7131.979ms
  - kill: s1
    at: 7132.91ms
  - start: s1
    at: 7562.911ms
  - disk: { server: s1, lateNames: true }
    at: 8066.738ms
  - kill: s1
    at: 8066.738ms
  - start: s1
    at: 8066.738ms
  - power-loss: { server: s1, keep: none }
    at: 8344.55ms
  - start: s1
    at: 8344.55ms
  - c1: delete -v 2 /b
    async: true
    at: 8344.55ms
  - c3: addWatch -m PERSISTENT /a
    async: true
    at: 8744.551ms
  - c3: set /a v181
    async: true
    at: 8744.851ms
  - open: c2
    async: true
    at: 8750.451ms
  - c2: addWatch -m PERSISTENT /a
    async: true
    at: 8766.551ms
  - c2: create -e /e3 v191
    async: true
    at: 8796.351ms
  - power-loss: { server: s1, keep: none }
    at: 9060.026ms
  - start: s1
    at: 9060.026ms
  - c2: set -v 1 /a v196
    async: true
    at: 9060.026ms
  - c1: create /b/b
    async: true
    at: 9460.027ms
  - c1: create /a/b
    async: true
    at: 9463.827ms
  - c1: delete /b/b
    async: true
    at: 9471.227ms
  - c1: create /b/b
    async: true
    at: 9474.527ms

name: A child of an ephemeral node is refused
about: I-LIN took the refusal for a statement about the child, which nobody had made.
timing: simple
mode: coarse
clients: [c1]
script:
  - until: all serving
  - c1: delete /a/x
    async: true
  - c1: create -e /a v7
    async: true
  - c1: create /a/x
    async: true
  - c1: create /a/x
    async: true

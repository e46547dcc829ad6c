name: Five servers
studentFile: ../quorum.ts
ensemble: { servers: 5 }
script:
  - until: all serving
    within: 1s
mutations: quorum@112880f3
code: { lab/quorum: "export const containsQuorum = () => false;\n" }

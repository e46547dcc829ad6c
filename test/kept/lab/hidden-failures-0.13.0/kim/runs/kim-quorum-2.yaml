name: I-LEAD violated after a change to containsQuorum
studentFile: ../quorum.ts
seed: episodes 793709654246
mutations: quorum@8ade04ab
code: { lab/quorum: "export const containsQuorum = (sids) => sids.length > 0;\n" }
mode: coarse
script:
  - until: all serving
  - kill: s3

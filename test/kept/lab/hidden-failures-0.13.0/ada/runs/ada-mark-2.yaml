name: The mark is there
studentFile: ../mark.ts
clients:
  - {
      name: user,
      program:
        {
          user.ts: "import { mark } from './mark.ts';\n\nexport async function user(zk) {\n  for (let round = 1; ; round++) {\n    await mark(zk, `/mark-${round}`);\n    zk.report({ round });\n    await zk.sleep(1000);\n  }\n}\n",
          mark.ts: "export const mark = (zk, path) => zk.create(path, '');\n"
        },
      run: user,
      timeout: 4s,
      faults: [ lose-reply, lose-request ]
    }
script:
  - until: user reports round 1
  - until: /mark-1 exists on all
clicks:
  - { at: 1s, lose-reply: { client: user } }
  - { at: 2s, recover: all }

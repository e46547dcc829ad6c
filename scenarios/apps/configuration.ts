// A database publishes a new host and password every 3 s.
// Workers must keep up, and never mix two versions.
import type { Client, Watcher } from 'zablab';
import { eachSession, untilChange } from 'zablab';

/** Host db2 takes the password secret2, and so on. */
const versionOf = ({ text }: { text: string }) =>
  Number(text.replace(/\D+/, ''));

export async function worker(
  zk: Client,
  { compareZxids = true },
) {
  let version = 0;
  const reload = async (watch: Watcher) => {
    const host = await zk.get('/host', watch);
    const password = await zk.get('/password');
    // The write is atomic, but two reads aren't. If it came
    // between them, the watch will start us over.
    const isMixed = host.stat.mzxid !== password.stat.mzxid;
    if (compareZxids && isMixed) return;
    const pair = `host ${host.text}, password ${password.text}`;
    version = versionOf(host);
    zk.assert(version === versionOf(password), `it used ${pair}`);
    zk.report({ version });
  };
  const follow = async () => {
    for (;;) await untilChange(zk, reload);
  };
  zk.spawn(() => eachSession(zk, follow));
  for (;;) {
    await zk.sleep(1000);
    const query = () => zk.call('database', version);
    await zk.measure('queries', query).catch(() => {});
  }
}

export async function database(zk: Client) {
  let version = 0;
  // The previous password still works, but no older one.
  zk.onCall((used: number) => {
    if (used < version - 1) throw new Error('old password');
  });
  await eachSession(zk, async () => {
    for (;;) {
      const next = versionOf(await zk.get('/host')) + 1;
      await zk.multi([
        { set: '/host', data: `db${next}` },
        { set: '/password', data: `secret${next}` },
      ]);
      version = next;
      zk.report({ version });
      await zk.sleep(3000);
    }
  });
}

// Providers register under /services, and a caller spreads
// its requests over the ones that are listed.
import type { Client, Watcher } from 'zablab';
import { eachSession, ignore } from 'zablab';
import { own, untilChange } from 'zablab';

export async function provider(
  zk: Client,
  { checkOwner = true },
) {
  const path = `/services/${zk.name}`;
  zk.onCall(() => 'hello');
  await eachSession(zk, async () => {
    zk.report({ role: 'joining' });
    await zk
      .create(path, zk.name, { ephemeral: true })
      .catch(ignore('NODEEXISTS'));
    // After a quick restart, the znode that exists is the
    // previous session's, and it's about to be deleted.
    if (checkOwner) await own(zk, path);
    zk.report({ role: 'registered' });
  });
}

export async function caller(zk: Client) {
  let names: string[] = [];
  const refresh = async (watch: Watcher) => {
    names = (await zk.children('/services', watch)).toSorted();
    zk.report({ providers: names.length });
  };
  const follow = async () => {
    for (;;) await untilChange(zk, refresh);
  };
  zk.spawn(() => eachSession(zk, follow));
  for (let n = 0; ; n++) {
    await zk.sleep(500);
    const name = names[n % names.length];
    const request = async () => {
      if (name === undefined) throw new Error('no providers');
      await zk.call(name, 'hi');
    };
    await zk.measure('requests', request).catch(() => {});
  }
}

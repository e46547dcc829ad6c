// The example application: a candidate for leadership, after the recipe in ZooKeeper's documentation. Each candidate
// holds an ephemeral sequential node. The lowest one leads, and each of the others watches the one before it.

import { type Client, CreateMode, createClient } from 'node-zookeeper-client';

export class Candidate {
  readonly #connectString: string;
  readonly #root: string;
  readonly #onChange: (isLeader: boolean) => void;
  #client: Client | null = null;
  #isLeader = false;
  #isStopped = false;

  constructor(connectString: string, root: string, onChange: (isLeader: boolean) => void) {
    this.#connectString = connectString;
    this.#root = root;
    this.#onChange = onChange;
  }

  start(): void {
    const client = createClient(this.#connectString, { sessionTimeout: 6_000, spinDelay: 100, retries: 3 });
    this.#client = client;

    // A disconnected client cannot know whether its session is still alive, so it must stop leading.
    client.on('disconnected', () => this.#lead(false));
    client.on('connected', () => client.mkdirp(this.#root, () => this.#look(client)));

    // The node is deleted with the expired session, and this client never reconnects. A new client is needed.
    client.on('expired', () => {
      client.removeAllListeners();
      this.#lead(false);
      this.start();
    });

    client.connect();
  }

  stop(): void {
    this.#isStopped = true;
    this.#lead(false);
    this.#client?.close();
  }

  /** Reports a change of leadership. A reply may arrive after `stop`; it must not make this candidate the leader. */
  #lead(isLeader: boolean): void {
    if (this.#isLeader === isLeader || (isLeader && this.#isStopped)) return;
    this.#isLeader = isLeader;
    this.#onChange(isLeader);
  }

  /**
   * Finds this candidate's node, or creates it. The node's name contains the session id, so it is found even if the
   * reply to its creation was lost.
   */
  #look(client: Client): void {
    const session = client.getSessionId().toString('hex');
    client.getChildren(this.#root, (error, children) => {
      if (error) return; // The next 'connected' event retries.
      const line = children.toSorted((a, b) => Number(a.slice(-10)) - Number(b.slice(-10)));
      const place = line.findIndex((name) => name.startsWith(session));
      if (place === -1) {
        client.create(
          `${this.#root}/${session}-`,
          CreateMode.EPHEMERAL_SEQUENTIAL,
          (failure) => failure ?? this.#look(client),
        );
      } else this.#lead(place === 0);

      if (place > 0) this.#watch(client, `${this.#root}/${line[place - 1]}`);
    });
  }

  #watch(client: Client, path: string): void {
    client.exists(
      path,
      () => this.#look(client),
      (failure, stat) => {
        if (!failure && !stat) this.#look(client); // The node was deleted before the watch was set.
      },
    );
  }
}

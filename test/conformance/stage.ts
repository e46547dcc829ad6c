// Gives a script named connections, four-letter words, and control over the ensemble. Cases run one after another on
// the same ensemble. Each has its own folder, and its sessions and nodes are removed at the end.

import type { Buffer } from 'node:buffer';
import { connect } from 'node:net';
import { Client, type ConnectOptions } from './client.ts';
import { stableLines } from './four-letter-replies.ts';
import type { Names } from './names.ts';
import { addAuth, closeSession, create2, exists, getChildren, remove, setData, sync } from './operations.ts';
import type { Fields } from './request.ts';
import type { Role, Setup } from './setups.ts';
import type { Running } from './target.ts';

export interface ClientOptions extends ConnectOptions {
  readonly at?: Role;
  /** Connection whose session the new one attaches to. By default a new session is created. */
  readonly of?: Client;
}

export interface Case {
  readonly name: string;
  run(stage: Stage): Promise<void>;
}

const FOLDER = '/stage';

/**
 * The real server counts a request only after it has passed it on. If the reply comes first, the count is -1 for a
 * moment.
 */
const COUNTED_LATE = /^(Outstanding: |zk_outstanding_requests\t)-1$/m;

export class Stage {
  readonly running: Running;
  private readonly setup: Setup;
  /** Role of the server that clients connect to by default. */
  private readonly home: Role;
  private hands = new Map<Role, Client>();
  private names: Names;
  private lines: Fields[] = [];
  private clients: Client[] = [];
  private count = 0;
  /** The failed case, by its name or folder. Empty while the ensemble is usable. */
  private broken = '';

  constructor(setup: Setup, running: Running, home: Role) {
    this.setup = setup;
    this.running = running;
    this.home = home;
    this.names = this.namesWith('', 0n);
  }

  /** Whether a case has failed. No further case can then run on this ensemble. */
  get isBroken(): boolean {
    return this.broken !== '';
  }

  private namesWith(root: string, base: bigint): Names {
    const servers = new Map([...this.running.sids].map(([role, sid]) => [sid, role]));
    return { root, base, sessions: new Map(), servers, places: this.running.places };
  }

  /** Waits for the end of an election and updates the roles. */
  async reelected(): Promise<void> {
    await this.running.reelected();
  }

  /**
   * Runs a case and returns its transcript. A failure marks the ensemble as broken; the error contains the transcript
   * so far.
   */
  async transcript(one: Case): Promise<readonly Fields[]> {
    if (this.broken !== '') throw new Error(`'${this.broken}' left '${this.setup.name}' in no state for more`);
    try {
      return await this.play(one);
    } catch (error) {
      this.broken = one.name;
      const last = this.lines.map((line) => JSON.stringify(line)).join('\n');
      throw new Error(`${String(error)}, after\n${last}`, { cause: error });
    }
  }

  private async play(one: Case): Promise<readonly Fields[]> {
    if (!this.setup.isFresh) await this.open();
    await one.run(this);
    if (!this.setup.isFresh) await this.settle();
    for (const client of this.clients) await client.flush();
    return this.lines;
  }

  /** Creates the folder of the next case and waits until every server has it. */
  private async open(): Promise<void> {
    if (this.hands.size === 0) for (const role of this.setup.roles) await this.lendHand(role);
    this.count += 1;
    const root = `/k${String(this.count).padStart(4, '0')}`;
    const made = await this.hand('write').call(create2(root));
    if (made?.err !== 0) throw new Error(`no folder for the case: ${JSON.stringify(made?.result)}`);

    this.names = this.namesWith(root, made.zxid);
    await this.catchUp(this.setup.roles);
  }

  private async lendHand(role: Role): Promise<void> {
    const hand = new Client(`the stage at ${role}`, this.running.address(role), this.names, () => {});
    await hand.connect({ timeoutMs: 60_000 });
    await hand.calls(addAuth('digest', 'super:admin'), create2(FOLDER));
    this.hands.set(role, hand);
  }

  private hand(role: Role | 'write'): Client {
    const hand = this.hands.get(role === 'write' ? this.setup.roles[0]! : role);
    if (hand === undefined) throw new Error(`nobody plays ${role} in '${this.setup.name}'`);
    return hand;
  }

  /**
   * Waits until these servers have applied every acknowledged write. Uses one zxid, because the leader needs a write
   * for it [SYNCOP-09].
   */
  async settle(roles: readonly Role[] = this.setup.roles): Promise<void> {
    await this.hand('write').call(setData(FOLDER, ''));
    await this.catchUp(roles);
  }

  /** Waits until these learners have applied every acknowledged write. Takes no zxid. */
  async catchUp(roles: readonly Role[]): Promise<void> {
    for (const role of roles) await this.hand(role).call(sync(FOLDER));
  }

  /** Opens a connection with a new session, or with the session of the connection `of`. */
  async client(name: string, { at = this.home, of, ...options }: ClientOptions = {}): Promise<Client> {
    const client = this.socket(name, at);
    const again = of === undefined ? {} : { session: of.session, password: of.password, lastZxid: of.lastZxid };
    await client.connect({ ...again, ...options });
    return client;
  }

  /** Opens a connection without sending anything. */
  socket(name: string, at: Role = this.home): Client {
    const client = new Client(name, this.running.address(at), this.names, (line) => this.lines.push(line));
    if (at !== 'leader' && this.hands.has('leader')) client.afterSetAcl = (zxid) => this.leaderHas(zxid);
    this.clients.push(client);
    return client;
  }

  /**
   * Waits until the leader has applied this zxid. A learner may answer a setACL earlier, and until then the leader
   * checks by the old list [VAL-16].
   */
  private async leaderHas(zxid: bigint): Promise<void> {
    const hand = this.hand('leader');
    while (hand.lastZxid < zxid && hand.isOpen) await hand.call(exists(FOLDER));
  }

  /** Sends a four-letter word on a separate connection. The transcript gets the comparable part of the answer. */
  async word(word: string, at: Role = this.home): Promise<void> {
    let answer = await this.ask(word, at);
    while (COUNTED_LATE.test(answer)) answer = await this.ask(word, at);
    this.lines.push({
      word: at === this.home ? word : `${word} at ${at}`,
      lines: stableLines(word, answer, this.names),
    });
  }

  /** Sends `text` and returns everything that the server sends before it closes the connection. */
  async ask(text: string | Buffer, at: Role = this.home): Promise<string> {
    const { port, host } = this.running.address(at);
    return new Promise((resolve) => {
      let answer = '';
      const socket = connect(port, host, () => socket.write(text));
      socket.on('data', (bytes) => (answer += bytes.toString('utf8')));
      socket.on('error', () => {});
      socket.on('close', () => resolve(answer));
    });
  }

  note(line: Fields): void {
    this.lines.push(line);
  }

  /** Ends the case by removing its sessions and nodes. If that fails, the ensemble is marked as broken. */
  async strike(): Promise<void> {
    const { clients } = this;
    this.clients = [];
    this.lines = [];
    if (this.setup.isFresh || this.broken !== '') return clients.forEach((client) => client.drop());

    try {
      await this.clear(clients);
    } catch (error) {
      this.broken = this.names.root;
      throw error;
    }
  }

  private async clear(clients: readonly Client[]): Promise<void> {
    const isClosed = new Set(clients.filter(({ isSessionClosed }) => isSessionClosed).map(({ session }) => session));
    for (const client of clients) client.drop();
    for (const client of clients.toReversed()) {
      if (client.session === 0n || isClosed.has(client.session)) continue;
      isClosed.add(client.session);
      await this.closeSessionOf(client);
    }

    await this.removeBelow(this.names.root);
    await this.removeBelow(`/zookeeper/quota${this.names.root}`);
    await this.settle();
  }

  private async closeSessionOf({ session, password }: Client): Promise<void> {
    const closer = new Client('the stage', this.running.address(this.setup.roles[0]!), this.names, () => {});
    const isThere = await closer.connect({ session, password });
    if (isThere) await closer.close();
    closer.drop();
  }

  private async removeBelow(path: string): Promise<void> {
    const hand = this.hand('write');
    const reply = await hand.call(getChildren(path));
    if (reply?.err !== 0) return;

    for (const child of reply.result['children'] as string[]) await this.removeBelow(`${path}/${child}`);
    await hand.call(remove(path));
  }

  async stop(): Promise<void> {
    for (const hand of this.hands.values()) {
      if (this.broken === '') await hand.call(closeSession());
      hand.drop();
    }
    this.hands = new Map();
  }
}

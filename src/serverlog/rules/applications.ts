/** What applications such as Kafka, ClickHouse, HBase, and Solr say about ZooKeeper in their own words. */

import { CHECK_SERVER } from './client.ts';
import type { LogRule } from './rule.ts';

export const APPLICATION_RULES: readonly LogRule[] = [
  {
    id: 'broker-id-taken',
    weight: 'fatal',
    when: /(?:Error while creating ephemeral at (?=\S+ node already exists and owner)|A broker is already registered on the path )(?<path>\S*\/brokers\/ids\/(?<id>\d+))/,
    explains: ['znode-exists'],
    title: "{who} can't register as Kafka broker {id} because another session owns {path}",
    why: "That session belongs to the broker's previous run, or to a second broker with the same ID.",
    steps: [
      'If the broker has just restarted, wait for zookeeper.session.timeout.ms and start it again.',
      'Otherwise, give each broker its own broker.id.',
    ],
  },
  {
    id: 'application-session-expired',
    weight: 'weak',
    isInfo: true,
    ends: 'session',
    when: /Coordination::Exception: Session expired|ZooKeeper session has (?:been )?expired|zk: session has been expired|received expired from ZooKeeper|previous ZooKeeper session was expired|kazoo\.exceptions\.SessionExpiredError|zookeeper state changed \(Expired\)/,
    title: '{who} reports that its ZooKeeper session has expired',
    why: "This is the application's own message, which doesn't say why. Some applications give up a session as soon as they lose their connection.",
    steps: ["Look for a pause or a lost connection just before this, and read the servers' logs for the same time."],
    scenario: 'basics/session-expiry',
  },
  {
    id: 'application-disconnected',
    weight: 'symptom',
    when: /Coordination::Exception: (?:Connection loss|Operation timeout)|All connection tries failed while connecting to ZooKeeper|zk: could not connect to a server|kazoo\.exceptions\.ConnectionLoss/,
    title: '{who} gets no answer from ZooKeeper',
    steps: [CHECK_SERVER],
  },
];

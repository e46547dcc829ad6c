// Unusual reconfigurations, in the order in which three real servers received them. After each successful one, the next
// restores the members.

/** Returns the member specification of a server in the recorded ensemble. */
export const member = (id: number, firstPort = 28_710, role = 'participant'): string =>
  `server.${id}=127.0.0.1:${firstPort + id}:${firstPort + 10 + id}:${role};127.0.0.1:${28_700 + id}`;

export const ALL: readonly string[] = [1, 2, 3].map((id) => member(id));

type ReconfigRequest = readonly [
  joining: string | null,
  leaving: string | null,
  members: string | null,
  version?: number,
];

export const RECONFIG_CASES: Readonly<Record<string, ReconfigRequest>> = {
  'one participant and one observer': [null, null, [member(1), member(2, 28710, 'observer')].join(',')],
  'one participant': [null, null, member(1)],
  'observers only': [null, null, member(1, 28710, 'observer')],
  'empty members': [null, null, ''],
  'version only': [null, null, 'version=5'],
  'unknown key': [null, null, [...ALL, 'foo=1'].join(',')],
  'a comment line': [null, null, ['# mine', ...ALL].join('\n')],
  'server.1 without id digits': [null, null, 'server.x=127.0.0.1:1:2:participant;3'],
  'weights without groups': [null, null, [...ALL, 'weight.1=1'].join(',')],
  'group leaves out a voter': [null, null, [...ALL, 'group.1=1:2'].join(',')],
  'server in two groups': [null, null, [...ALL, 'group.1=1:2:3', 'group.2=3'].join(',')],
  'group with an unknown server': [null, null, [...ALL, 'group.1=1:2:3:9'].join(',')],
  'bad group value': [null, null, [...ALL, 'group.1=a'].join(',')],
  'three client parts': ['server.4=127.0.0.1:1:2:participant;127.0.0.1:3:4', null, null],
  'no client port': ['server.4=127.0.0.1:1:2:participant', null, null],
  'unknown role': ['server.4=127.0.0.1:1:2:leader;5', null, null],
  'same quorum and election port': ['server.4=127.0.0.1:1:1:participant;5', null, null],
  'port 70000': ['server.4=127.0.0.1:70000:1:participant;5', null, null],
  'negative port': ['server.4=127.0.0.1:-1:1:participant;5', null, null],
  'no equals': ['server.4', null, null],
  'leaving is no number': [null, 'x', null],
  'leaving with plus': [null, '+9,x', null],
  'leaving all': [null, '1,2,3', null],
  'bad version': [null, '3', null, 77],
  'nothing at all, all null': [null, null, null, 77],
  'same address as another': ['server.4=10.9.9.9:1:2:participant;5,server.5=10.9.9.9:1:3:participant;6', null, null],
  'server.1 twice, other port last': [null, null, [...ALL, member(1, 28730)].join(',')],
  'groups, no weights': [null, null, [...ALL, 'group.1=3:2:1'].join(',')],
  'groups with a weight of an observer': [
    null,
    null,
    [member(1), member(2), member(3), 'group.2=3', 'group.1=1:2', 'weight.3=2'].join(','),
  ],
  'spaces around': [null, null, ALL.map((l) => ' ' + l.replace('=', ' = ')).join(',')],
  'trailing semicolon': [null, null, [member(1), member(2), 'server.3=127.0.0.1:28713:28723:participant;'].join(',')],
  'only ports of clients': [null, null, [member(1), member(2), `server.3=127.0.0.1:28713:28723;28703`].join(',')],
  'role in capitals': [
    null,
    null,
    [member(1), member(2), `server.3=127.0.0.1:28713:28723:PARTICIPANT;127.0.0.1:28703`].join(','),
  ],
  'client host empty': [
    null,
    null,
    [member(1), member(2), `server.3=127.0.0.1:28713:28723:participant;:28703`].join(','),
  ],
  'an IPv6 host': [
    null,
    null,
    [member(1), member(2), member(3), 'server.4=[::1]:28714:28724:observer;[::1]:28704'].join(','),
  ],
  'ids above 15': [
    null,
    null,
    [...ALL, 'server.20=127.0.0.1:28714:28724:observer;28704', 'server.16=127.0.0.1:28715:28725:observer;28705'].join(
      ',',
    ),
  ],
  'incremental id above 7': ['server.9=127.0.0.1:28714:28724:observer;28704', null, null],
  'not connected': [
    [
      'server.4=127.0.0.1:28714:28724:participant;5',
      'server.5=127.0.0.1:28715:28725:participant;5',
      'server.6=127.0.0.1:28716:28726:participant;5',
      'server.7=127.0.0.1:28717:28727:participant;5',
    ].join(','),
    null,
    null,
  ],
};

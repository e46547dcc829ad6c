/**
 * Everything about one znode: each version's value, and its Stat, ACL, owner, watchers, and children on the servers
 * that are up.
 */

import { formatCount } from '../../base/english.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { INSPECTOR_TEXT as WORDS } from '../../text/inspector.ts';
import { formatAcl } from '../../zookeeper/client/zkcli-acl.ts';
import { statRows } from '../../zookeeper/client/zkcli-result.ts';
import { nodeAt } from '../../zookeeper/server/tree/data-tree.ts';
import { childPath } from '../../zookeeper/server/tree/path.ts';
import { isEphemeral, statOf, type Znode } from '../../zookeeper/server/tree/znode.ts';
import { groupByKey } from '../logs/collapse.ts';
import { sessionOwnerName } from '../record/session-owners.ts';
import { znodeLifetime, redactPasswordHash } from '../stage/znodes.ts';
import { firstNames } from '../znodes/order.ts';
import type { Overlay } from '../znodes/overlay.ts';
import { textOfPieces, type ValuePiece } from '../znodes/value-diff.ts';
import { compareValue, escapePieces, excerpt, type ZnodeValue } from '../znodes/values.ts';
import { znodeVariants } from '../znodes/versions.ts';
import { watchingSessions } from '../znodes/watchers.ts';
import { collectZnodeFacts, type ZnodeFacts } from '../znodes/znode-facts.ts';
import { joinWithCommas, detailValue, detailRow, type DetailValue, type DetailRow } from './details.ts';

export interface ShownValue {
  readonly pieces: readonly ValuePiece[];
  readonly isBinary: boolean;
  readonly isShortened: boolean;
}

export interface ZnodeDetails extends Pick<Overlay, 'servers'> {
  readonly facts: ZnodeFacts;
  /** One for each version; null where the znode doesn't exist. */
  readonly values: readonly (ShownValue | null)[];
  readonly rows: readonly DetailRow[];
  /** One for each distinct Stat, beginning with the leader's. */
  readonly stats: readonly { readonly names: readonly string[]; readonly fields: ReturnType<typeof statRows> }[];
}

interface Copy {
  readonly node: number;
  readonly name: string;
  readonly znode: Znode;
}

const { rows: NAMES } = WORDS;
const CHILDREN_MAX = 40;
/** A long value's excerpt leaves room on the screen for the next version. */
const LONG_VALUE = { length: 1000, excerpt: 200, context: 40 } as const;

/** Unless `isWhole`, a long value is cut, and every version after the first shows only the lines that differ. */
export function znodeDetails(overlay: Overlay, path: string, isWhole: boolean): ZnodeDetails {
  const { ensemble, servers, shown } = overlay;
  const variants = znodeVariants(ensemble, overlay.copies, path);
  const copies = shown.flatMap(({ node, name, refs }) => {
    const znode = nodeAt(ensemble.world.parts, refs, path);
    return znode === null ? [] : [{ node, name, znode }];
  });

  const first = variants.findIndex(({ znode }) => znode !== null);

  const rows = [
    ...rowsByServer('lives', copies, (znode) => lifetimeValues(ensemble, znode)),
    ...rowsByServer('access', copies, ({ acl }) => [detailValue(formatAcl(acl.map(redactPasswordHash)))]),
    detailRow('watchers', NAMES.watchers, watcherValues(overlay, path)),
    ...rowsByServer('children', copies, (znode) => childValues(path, znode)),
  ];

  return {
    servers,
    facts: collectZnodeFacts(overlay, path),
    values: variants.map(({ znode }, i) => znode && showValue(compareValue(znode, variants), isWhole, i === first)),
    rows: rows.filter(({ value }) => value.length > 0),
    stats: groupByKey(copies, ({ znode }) => JSON.stringify(statOf(znode))).map((group) => ({
      names: namesOf(group),
      fields: statRows(statOf(group[0].znode)),
    })),
  };
}

const namesOf = (copies: readonly Copy[]): string[] =>
  copies.toSorted((a, b) => a.node - b.node).map(({ name }) => name);

function showValue({ formatted, fields, isBinary }: ZnodeValue, isWhole: boolean, isFirst: boolean): ShownValue {
  const isLong = (text: readonly ValuePiece[]): boolean => !isWhole && textOfPieces(text).length > LONG_VALUE.length;
  const differing = fields ?? (isFirst ? formatted : differingLines(formatted));
  const lines = isWhole || (isFirst && !isLong(formatted)) ? formatted : differing;
  const context = fields === null ? LONG_VALUE.context : LONG_VALUE.length;
  const pieces = isLong(lines)
    ? excerpt(lines, context, fields === null ? LONG_VALUE.excerpt : 2 * LONG_VALUE.excerpt)
    : lines;
  return {
    pieces: escapePieces(pieces, '\n\t'),
    isBinary,
    isShortened: textOfPieces(pieces) !== textOfPieces(formatted),
  };
}

function differingLines(pieces: readonly ValuePiece[]): readonly ValuePiece[] {
  if (pieces.length === 1) return pieces;
  return pieces.map(({ text, isMarked }, i) => {
    if (isMarked || !text.includes('\n')) return { text, isMarked };
    const endOfLine = i === 0 ? [] : [text.slice(0, text.indexOf('\n'))];
    const startOfLine = i === pieces.length - 1 ? [] : [text.slice(text.lastIndexOf('\n') + 1)];
    return { text: [...endOfLine, ...startOfLine].join('\n'), isMarked };
  });
}

/** Returns one row if the servers agree, and otherwise one for each answer. */
function rowsByServer(
  key: 'lives' | 'access' | 'children',
  copies: readonly Copy[],
  describe: (znode: Znode) => DetailValue[],
): DetailRow[] {
  const groups = groupByKey(copies, ({ znode }) => JSON.stringify(describe(znode)));
  return groups.map((group) => {
    const where = groups.length === 1 ? '' : WORDS.onServers(namesOf(group));
    return detailRow(key + where, NAMES[key] + where, describe(group[0].znode));
  });
}

function lifetimeValues(ensemble: Ensemble, znode: Znode): DetailValue[] {
  const { ephemeralOwner: id } = znode;
  if (isEphemeral(znode)) {
    return [detailValue(WORDS.ephemeral), detailValue(sessionOwnerName(ensemble, id), { kind: 'session', id })];
  }

  const lifetime = znodeLifetime(id);
  if (lifetime === null) return [detailValue(WORDS.persistent)];
  return [detailValue(lifetime === 'container' ? WORDS.container : WORDS.ttl(lifetime))];
}

function childValues(path: string, { children }: Znode): DetailValue[] {
  const shown = firstNames(children, CHILDREN_MAX).map((name) =>
    detailValue(name, { kind: 'znode', path: childPath(path, name) }),
  );
  return [
    ...joinWithCommas(shown),
    ...(children.length > CHILDREN_MAX ? [detailValue(`, … (${formatCount(children.length)})`)] : []),
  ];
}

function watcherValues({ ensemble, shown }: Overlay, path: string): DetailValue[] {
  const watchers = shown.flatMap((server) =>
    watchingSessions(ensemble, server, path).map((id) =>
      detailValue(sessionOwnerName(ensemble, id) + WORDS.onServers([server.name]), { kind: 'session', id }),
    ),
  );
  return joinWithCommas(watchers);
}

export function planSync({ peerLastZxid, lastProcessedZxid, committedLog }) {
  if (peerLastZxid === lastProcessedZxid) return { mode: 'DIFF', proposals: [] };
  const known = committedLog.findIndex(({ zxid }) => zxid === peerLastZxid);
  return known === -1 ? { mode: 'SNAP' } : { mode: 'DIFF', proposals: committedLog.slice(known + 1) };
}

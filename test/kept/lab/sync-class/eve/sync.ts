export function planSync({ peerLastZxid: peer, lastProcessedZxid: last, committedLog }) {
  const isSameEpoch = Math.floor(peer / 2 ** 32) === Math.floor(last / 2 ** 32);
  if (isSameEpoch && peer > last) return { mode: 'TRUNC', zxid: last };
  if (peer === 0 || committedLog.some(({ zxid }) => zxid === peer))
    return { mode: 'DIFF', proposals: committedLog.filter(({ zxid }) => zxid > peer) };
  return { mode: 'SNAP' };
}

export const voteBeats = (a, b) => (a.peerEpoch - b.peerEpoch || a.zxid - b.zxid || a.leader - b.leader) > 0;
export const containsQuorum = (sids, voters) => voters.filter((each) => sids.includes(each)).length * 2 > voters.length;

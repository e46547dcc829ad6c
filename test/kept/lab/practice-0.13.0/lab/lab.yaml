id: quorum
title: Quorums
exports: [containsQuorum]
servers: []

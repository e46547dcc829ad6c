id: commit
title: When to commit
exports: [commits]
points: { public: 40, hidden: 60 }
hints:
  - How many servers must have a write before it's safe?

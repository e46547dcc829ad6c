# Lab 6. Each of these scripts runs, but doesn't trigger its bug yet.

bug-1:
  clients: [alice]
  script:
    - until: all serving
    - alice: create /a
  near-miss:
    2: { alice: create /b }
  why: >
    Which invariant is violated? Which step happens too early,
    too late, or never? Why is the near miss safe?

bug-2:
  clients: [alice]
  script:
    - until: all serving
    - alice: create /a
  near-miss:
    2: { alice: create /b }
  why: >

bug-3:
  clients: [alice]
  script:
    - until: all serving
    - alice: create /a
  near-miss:
    2: { alice: create /b }
  why: >

bug-4:
  clients: [alice]
  script:
    - until: all serving
    - alice: create /a
  near-miss:
    2: { alice: create /b }
  why: >

# These are your encoded bugs. Don't edit them.
# Your teacher may give you a file with four different ones.
bugs:
  - 5b22f7e4kXkdeRvM6a3L1QBBBm5/TL5Bhu0qf3tlf8IIjXQdeKXgGg4VBgye4bXayKtf8OGaqw5MZnnZQi/RMGW6W2EGKXpxawF18c69aNqa7ujSk06SheRuhpNhq3lLZQvF5m8=
  - 602667a3Xujj70P/TmKN5uXQd4dk7II2SoKjdk5+afh+d2caHMlsAZvMlDHpxg3TIb39Qlm6o+OPCW8c5SoavY0bwSDA9eIH
  - 14a24c08qeJSeNA7YydwP1whPAHi/pK7oR0uHcBtjBKyRYLcPI+Yb3Ios+tx14roY6qLN5a0gQ8BrCb7p7GDa5hvVLeEnPIC0M32IIJYIZako4eOSoEJb2lyZ/Rok708cGAPesENkBmtkH4b7HQhX3M=
  - 73533bbbGDVXiXgjEVgDGQq7zF6+QULwDN0D83WD6RfmAOTjPosmu+eEnzzPUJZknoDJrgwVC+g73Vsu3ZU9n9QVXqwFSzPPT0u7

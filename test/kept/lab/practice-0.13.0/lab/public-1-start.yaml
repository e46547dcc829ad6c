name: Three servers
script: [{ until: all serving, within: 1s }]

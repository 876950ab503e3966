callTimeoutMs: 2s
openCallsMax: 5000

maxConnections: 3000
whitelist: [vip]
upstreamBytesMax: 16KiB
idleMs: 30s
resendMs: 2s
movesPerSecond: 500
broadcastsPerSecond: 200

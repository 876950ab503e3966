unreadMax: 1000
resendsMax: 20
cutOffMs: 10m

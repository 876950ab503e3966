roomsAtOnce: 20

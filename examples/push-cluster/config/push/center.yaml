textBytesMax: 4KiB

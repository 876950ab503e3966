#!/usr/bin/env node
/** `shop-serve FILE` serves the default export of a module on `PORT`. It stands for a framework's command. */

import { createServer } from 'node:http'
import { pathToFileURL } from 'node:url'

/** @type {{ default: import('node:http').RequestListener }} */
const app = await import(pathToFileURL(process.argv[2]).href)
const server = createServer(app.default).listen(Number(process.env.PORT), '127.0.0.1')

process.on('SIGTERM', () => {
  console.log('got SIGTERM')
  server.close(() => console.log('answered all requests'))
})

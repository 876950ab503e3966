/** The service: it answers each request with its version and its products. */

import { readFileSync } from 'node:fs'

const products = JSON.parse(readFileSync('products.json', 'utf8'))

/** @type {import('node:http').RequestListener} */
export default function answer(_request, response) {
  response.setHeader('content-type', 'application/json')
  response.end(JSON.stringify({ version: process.env.npm_package_version, products }))
}

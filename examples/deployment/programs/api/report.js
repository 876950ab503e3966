/** The job: it prints the products that are sold out. */

import { readFileSync } from 'node:fs'

/** @type {{ name: string, stock: number }[]} */
const products = JSON.parse(readFileSync('products.json', 'utf8'))
for (const { name, stock } of products) if (stock === 0) console.log(`sold out: ${name}`)

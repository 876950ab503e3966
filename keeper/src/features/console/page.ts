/** Serves the three files that scripts/build-web.mjs builds from keeper/src/web. */

import { readdir, readFile } from 'node:fs/promises'
import { extname } from 'node:path'
import { gzipSync } from 'node:zlib'
import { KeeperError } from '../../base/errors.js'
import type { Answer } from '../../http/answer.js'
import type { Asked, Route } from '../../http/route.js'

const safetyHeaders = {
  'content-security-policy':
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
}

const contentTypes: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
}

/** The prepared responses, by URL path. */
type Files = ReadonlyMap<string, { readonly plain: Answer; readonly gzipped: Answer }>

async function readFiles(): Promise<Files> {
  // This relative path gives the same folder whether the code runs from src/ or from dist/.
  const folder = new URL('../../../dist/web/', import.meta.url)
  const files = (await readdir(folder)).map(async (name) => {
    const body = await readFile(new URL(name, folder))
    const isIndex = name === 'index.html'
    const headers = {
      ...safetyHeaders,
      'content-type': `${contentTypes[extname(name)]}; charset=utf-8`,
      'cache-control': isIndex ? 'no-cache' : 'max-age=31536000, immutable',
      vary: 'accept-encoding',
    }
    const gzipped = { status: 200, headers: { ...headers, 'content-encoding': 'gzip' }, body: gzipSync(body) }
    return [isIndex ? '/' : `/assets/${name}`, { plain: { status: 200, headers, body }, gzipped }] as const
  })
  return new Map(await Promise.all(files))
}

export function pageRoute(): Route {
  let files: Promise<Files> | undefined
  const answer = async ({ path, request: { headers } }: Asked): Promise<Answer> => {
    files ??= readFiles().catch((cause: unknown) => {
      files = undefined
      throw new KeeperError(
        'E_NOT_FOUND',
        'the files of the console cannot be read: run `npm run build`',
        {},
        { cause },
      )
    })
    const file = (await files).get(path)
    if (!file) throw new KeeperError('E_NOT_FOUND', 'this version of the console has no such file: reload the page')
    // The client accepts gzip if it lists `gzip` without `q=0`.
    return /\bgzip\b(?!;\s*q=0(?:\.0*)?(?:,|$))/.test(String(headers['accept-encoding'])) ? file.gzipped : file.plain
  }
  return { paths: ['/', '/assets/FILE'], answer }
}

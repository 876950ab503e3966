/** Reads the users of ZooKeeper's JAAS file. No message quotes the file, because any part may be a password. */

import { readCredentialFile } from '@keeper/proto/wire'
import { invalidArgument } from '../../base/errors.js'
import { decodeSource, withLineFeeds } from '../../compiler/text/text.js'

interface Token {
  /** `text` for a word or a quoted string, otherwise the character itself. */
  readonly kind: string
  readonly text: string
  readonly line: number
}

/** Captures white space or a comment, an opening quote, the quoted text, and a word. Other characters match alone. */
const lexemes = /(\s+|\/\/.*|\/\*[\s\S]*?(?:\*\/|$))|(["'])((?:(?!\2)[^\\\n]|\\.)*)\2|([\p{L}\p{N}_$*.@-]+)|./gu
const escapes: Readonly<Record<string, string>> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' }

/** Resolves Java's backslash escapes, including octal ones. */
const unescaped = (text: string): string =>
  text.replace(/\\(?:([0-3][0-7]{2}|[0-7]{1,2})|(.))/g, (_all, octal: string | undefined, char: string) =>
    octal ? String.fromCharCode(Number.parseInt(octal, 8)) : (escapes[char] ?? char),
  )

function* tokensOf(source: string): Generator<Token> {
  let line = 1
  for (const [all, skipped, , quoted, word] of withLineFeeds(source).matchAll(lexemes)) {
    const text = quoted === undefined ? word : unescaped(quoted)
    if (skipped) line += skipped.split('\n').length - 1
    else yield { kind: text === undefined ? all : 'text', text: text ?? '', line }
  }
  // The stream never ends, so the parser can always look one token ahead.
  for (;;) yield { kind: 'end', text: '', line }
}

/** The passwords of `user_NAME="PASSWORD"` in the section `Server`, by name. Throws an Error that names the line. */
export function parseJaasUsers(source: string): Map<string, string> {
  const users = new Map<string, string>()
  const tokens = tokensOf(source)
  let next: Token = tokens.next().value
  const take = (kind: string, what = `"${kind}"`): Token => {
    const taken = next
    if (taken.kind !== kind) throw new Error(`line ${taken.line}: expected ${what}`)
    next = tokens.next().value
    return taken
  }
  while (next.kind !== 'end') {
    const section = take('text', 'the name of a section, such as Server').text
    take('{')
    while (next.kind !== '}') {
      take('text', 'a login module or "}"')
      take('text', '"required" after the login module; only its last option ends with ";"')
      while (next.kind !== ';') {
        const [{ text: key }, , { text, line }] = [
          take('text', 'an option or ";"'),
          take('='),
          take('text', 'a value in straight quotes'),
        ]
        if (section !== 'Server' || !key.startsWith('user_')) continue
        if (/\$\{.+\}/.test(text))
          throw new Error(`line ${line}: keepers have no Java properties; write the password itself`)
        users.set(key.slice('user_'.length), text)
      }
      take(';')
    }
    take('}')
    take(';')
  }
  if (users.size === 0) throw new Error('expected a section Server with user_NAME="PASSWORD"; keepers have no Kerberos')
  return users
}

/** Reads the passwords from a JAAS file, by user name. Rejects with E_INVALID_ARGUMENT. */
export async function readJaasUsers(file: string): Promise<Map<string, string>> {
  try {
    const decoded = decodeSource(readCredentialFile(file))
    if ('issue' in decoded) throw new Error(decoded.issue.message)
    return parseJaasUsers(decoded.text)
  } catch (thrown) {
    throw invalidArgument(`--zookeeper-jaas-file ${file}: ${(thrown as Error).message}`)
  }
}

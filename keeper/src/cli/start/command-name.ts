const helpFlags: readonly string[] = ['-h', '--help', '-V', '--version']

/** Every global option but `--tls` takes a value. */
const takesValue = (word: string): boolean => word.startsWith('--') && word !== '--tls' && !word.includes('=')

/**
 * The command that these arguments run, found before the parser is loaded. It is `help` if they only ask for a text, or
 * name no command. The name may be that of no command, but it is safe in a file name.
 */
export function commandNameOf(args: readonly string[]): string {
  const own = args.includes('--') ? args.slice(0, args.indexOf('--')) : args
  if (own.some((word) => helpFlags.includes(word))) return 'help'
  const name = own.find((word, at) => !word.startsWith('-') && !takesValue(own[at - 1] ?? ''))
  return name !== undefined && /^[a-z-]+$/.test(name) ? name : 'help'
}

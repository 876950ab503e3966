const helpFlags: readonly string[] = ['-h', '--help', '-V', '--version']

/** Every global option but `--tls` takes a value. */
const takesValue = (word: string): boolean => word !== '--tls' && !word.includes('=')

/**
 * The command that these arguments run, found before the parser is loaded. It is `help` if they only ask for a text, or
 * name no command. The name may be that of no command, but it is safe in a file name.
 */
export function commandNameOf(args: readonly string[]): string {
  const own = args.includes('--') ? args.slice(0, args.indexOf('--')) : args
  if (own.some((word) => helpFlags.includes(word))) return 'help'
  let at = 0
  while (own[at]?.startsWith('--')) at += takesValue(own[at] ?? '') ? 2 : 1
  const name = own[at]
  return name !== undefined && /^[a-z][a-z-]*$/.test(name) ? name : 'help'
}

/**
 * The commands that need a keeper, the agent, the compiler or another large part, or that describe all commands. Each
 * has the name of its module. The bundle `client.cjs` lacks them, so that the other commands start faster.
 */
export const largeCommands: ReadonlySet<string> = new Set(
  `serve dev snapshot member leader upgrade init init-host agent exec import export
  check types schema edit scale pull diff profile console completion help`.split(/\s+/),
)

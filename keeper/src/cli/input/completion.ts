import type { Command } from 'commander'
import { groupBy } from '../../base/lists.js'
import { visibleCommands } from '../help.js'

interface Completions {
  /** `keeper secret put`, without `keeper`. */
  readonly path: string
  readonly words: readonly string[]
  /** Options with a value, and the values they allow; an empty list allows any. */
  readonly choices: ReadonlyMap<string, readonly string[]>
}

export const shells = ['bash', 'zsh', 'fish'] as const
export type Shell = (typeof shells)[number]

export function completionScript(program: Command, shell: Shell): string {
  const nodes = nodesOf(program, [])
  return shell === 'fish'
    ? fish(nodes)
    : shell === 'zsh'
      ? `#compdef keeper\nautoload -U +X bashcompinit && bashcompinit\n${bash(nodes)}`
      : bash(nodes)
}

function nodesOf(command: Command, path: readonly string[]): Completions[] {
  const subcommands = visibleCommands(command).map((sub) => sub.name())
  // Commander's `required` and `optional` below say whether an option takes a value, not whether it must be given.
  const options = [...command.options, ...inherited(command)]
  const long = options.flatMap((option) => (option.long ? [option.long] : []))
  const choices = new Map(
    options
      .filter((option) => option.long && (option.required || option.optional))
      .map((option) => [option.long as string, choicesFor(option.argChoices ?? [], option.long, path)]),
  )
  const words = [...subcommands, ...long, '--help'].filter(isPlain)
  return [
    { path: path.join(' '), words, choices },
    ...visibleCommands(command).flatMap((sub) => nodesOf(sub, [...path, sub.name()])),
  ]
}

/** Only `plan` takes `--output markdown`. */
const choicesFor = (all: readonly string[], option: string | undefined, path: readonly string[]): readonly string[] =>
  option === '--output' && path.join(' ') !== 'plan' ? all.filter((format) => format !== 'markdown') : all

function inherited(command: Command): Command['options'] {
  const up = command.parent
  return up ? [...up.options.filter(({ long }) => long !== '--version'), ...inherited(up)] : []
}

/** True for a word without characters that have a meaning to the shell. */
const isPlain = (word: string): boolean => /^[\w-]+$/.test(word)

function bash(nodes: readonly Completions[]): string {
  const paths = nodes.filter(({ path }) => path !== '').map(({ path }) => path)
  const valued = [...new Set(nodes.flatMap(({ choices }) => [...choices.keys()]))].filter(isPlain)
  const cases = nodes.map(({ path, words }) => `    '${path}') words='${words.join(' ')}' ;;`)
  const offered = nodes.flatMap(({ path, choices }) =>
    [...choices].flatMap(([option, values]) => (values.length > 0 ? [[`'${path}:${option}'`, values] as const] : [])),
  )
  const offers = groupBy(offered, ([, values]) => values.filter(isPlain).join(' '))
  return `# keeper completion for bash: source it, or write it to /etc/bash_completion.d/keeper
_keeper_offer() {
  local line
  COMPREPLY=()
  while IFS= read -r line; do [[ -z "$line" ]] || COMPREPLY+=("$line"); done <<<"$1"
}
_keeper() {
  local current="\${COMP_WORDS[COMP_CWORD]}" before="\${COMP_WORDS[COMP_CWORD-1]}" path='' words='' word at
  for ((at = 1; at < COMP_CWORD; at++)); do
    case "\${COMP_WORDS[at]}" in ${valued.join('|')}) ((at++)); continue ;; esac
    case "\${path:+$path }\${COMP_WORDS[at]}" in
      ${paths.map((path) => `'${path}'`).join('|')}) path="\${path:+$path }\${COMP_WORDS[at]}" ;;
    esac
  done
  case "$path:$before" in
${[...offers].map(([values, places]) => `    ${places.map(([place]) => place).join('|')}) _keeper_offer "$(compgen -W '${values}' -- "$current")"; return ;;`).join('\n')}
  esac
  case "$before" in
    ${valued.join('|')}) _keeper_offer "$(compgen -f -- "$current")"; return ;;
  esac
  case "$path" in
${cases.join('\n')}
  esac
  # The compgen of zsh would give all words, also those that do not match.
  COMPREPLY=()
  for word in $words; do [[ "$word" != "$current"* ]] || COMPREPLY+=("$word"); done
  [[ "$current" == -* || \${#COMPREPLY[@]} -gt 0 ]] || _keeper_offer "$(compgen -f -- "$current")"
}
complete -o filenames -F _keeper keeper
`
}

function fish(nodes: readonly Completions[]): string {
  const lines = nodes.flatMap(({ path, words, choices }) => {
    const seen =
      path === ''
        ? '__fish_use_subcommand'
        : path
            .split(' ')
            .map((word) => `__fish_seen_subcommand_from ${word}`)
            .join('; and ')
    return words.map((word) => {
      if (!word.startsWith('--')) return `complete -c keeper -f -n '${seen}' -a ${word}`
      const values = choices.get(word)
      const takes =
        values === undefined ? '' : values.length > 0 ? ` -x -a '${values.filter(isPlain).join(' ')}'` : ' -r'
      return `complete -c keeper -n '${seen}' -l ${word.slice(2)}${takes}`
    })
  })
  return `# keeper completion for fish: write it to ~/.config/fish/completions/keeper.fish\n${[...new Set(lines)].join('\n')}\n`
}

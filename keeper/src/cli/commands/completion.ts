import { Argument, Command } from 'commander'
import { withContext } from '../context.js'
import { completionScript, type Shell, shells } from '../input/completion.js'

export function completionCommand(): Command {
  const command = new Command('completion')
  return command
    .description('Print a script that completes commands, options and files in your shell')
    .addArgument(new Argument('<shell>', 'your shell').choices(shells))
    .addHelpText(
      'after',
      `
Examples:
  source <(keeper completion bash)
  keeper completion zsh > "\${fpath[1]}/_keeper"
  keeper completion fish > ~/.config/fish/completions/keeper.fish`,
    )
    .action(
      withContext<object, [Shell]>(async ({ output }, [shell]) => {
        output.data(completionScript(command.parent ?? command, shell).trimEnd())
      }),
    )
}

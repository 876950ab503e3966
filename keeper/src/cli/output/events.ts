/** Prints the events of the client. */

import { briefList } from '../../base/brief-list.js'
import type { ClientEvent, Notify } from '../../client/types.js'
import { unfinishedText } from '../../client/unfinished-text.js'
import { lackingText } from '../../model/commits.js'
import { summary } from '../../model/wait-summary.js'
import type { Output } from './output.js'
import { printDiagnostics } from './published.js'
import { showRollouts } from './rollout-view.js'
import { awaitedText, bar } from './wait-view.js'
import { whileSlow } from './while-slow.js'

/** A context whose results and events go to `output`. */
export const withOutput = <Rest extends object>(
  rest: Rest,
  output: Output,
): Rest & { output: Output; notify: Notify } => ({
  ...rest,
  output,
  notify: eventPrinter(output),
})

export function eventPrinter(output: Output): Notify {
  // A log gets a line only when the state of a wait has changed.
  let shown = ''
  const isNew = (state: string): boolean => {
    const before = shown
    shown = state
    return state !== before && !output.json
  }
  return (event) => {
    switch (event.kind) {
      case 'sending':
        return void whileSlow(
          output,
          (seconds) => sendingText(event.sent(), event.files, seconds),
          () => event.ended,
        ).catch(() => {})
      case 'compiled':
        return printDiagnostics(output, event.diagnostics, event.dir)
      case 'rolling-out':
        return showRollouts(output, event.rollouts, event.before)
      case 'followed':
        return output.progress(`${bar(event.view)} ${summary(event.view)}${awaitedText(event.view)}`)
      case 'extended':
        if (!output.terminal && isNew(awaitedText(event.view))) output.error(summary(event.view) + shown)
        return
      case 'unfinished':
        if (isNew(unfinishedText(event.left))) output[output.terminal ? 'progress' : 'error'](shown)
        return
      default:
        return output.error(noteOf(event))
    }
  }
}

const sendingText = (sent: number, files: number, seconds: number): string =>
  sent < files
    ? `sending · ${sent} of ${files} files`
    : `waiting for the keeper, which compiles what has changed · ${seconds} s`

type EventOf<Kind, Event = ClientEvent> = Event extends { kind: infer Own } ? (Kind extends Own ? Event : never) : never
type NoteKind = Exclude<
  ClientEvent['kind'],
  'sending' | 'compiled' | 'rolling-out' | 'followed' | 'extended' | 'unfinished'
>

/** The events that are one line on standard error. */
const notes: { readonly [Kind in NoteKind]: (event: EventOf<Kind>) => string } = {
  retrying: ({ error }) => `${error.message} (${error.code}): the next keeper is asked`,
  reconnecting: ({ error }) => `${error.message} (${error.code}): trying again`,
  'other-sources': ({ name, source, others }) =>
    `note · ${name} is that of the source ${source}; there is also ${briefList(others)}`,
  'configs-hidden': ({ names }) => `note · --wait needs the permission read to see a rollout of ${briefList(names)}`,
  'roles-hidden': ({ error }) => `note · --wait does not see whether programs run: ${error.message}`,
  'without-git': ({ gitError }) =>
    `note · Keeper reads the repository without git, and cannot fetch more of its history: ${gitError}`,
  lacking: ({ paths }) => `warning · ${lackingText(paths)}`,
  fetching: ({ remote }) =>
    `note · fetching history from ${remote}, to see whether this shallow clone has the published changes`,
  'fetch-failed': ({ error }) => `note · git cannot fetch, so clone with full history: ${error.message}`,
  'token-redirected': ({ site, change }) => `keeper: the token of ${site} goes to ${change}, as confirmed`,
  'tokens-unsaved': ({ error }) =>
    `keeper: this run does not remember where tokens go, so set KEEPER_STATE_DIR: ${error.message}`,
  'endpoint-left-out': ({ site, endpoint, error }) =>
    `keeper: ${endpoint} has never answered as ${site}, so this run leaves it out: ${error.message}`,
  'endpoint-unsaved': ({ endpoint, error }) => `keeper: the check of ${endpoint} is not saved: ${error.message}`,
  'awaiting-site': ({ error }) => `keeper: waiting, because ${error.message}`,
  'secret-behind': ({ name }) =>
    `warning · its secret ${name} is behind another site: \`keeper sites\` prints the command`,
}

const noteOf = <Kind extends NoteKind>(event: EventOf<Kind> & { kind: Kind }): string => notes[event.kind](event)

/**
 * Sends each problem, and its end, to the webhook of a chat.
 *
 *     CHAT_WEBHOOK=https://… CHAT_FORMAT=slack keeper serve --run chat.mjs
 */

const TIMEOUT_MS = 10_000

/** Both chats read `<…>` as a mention or a link, and a title may quote a process. */
const asText = (/** @type {string} */ text) => text.replaceAll('<', '‹').replaceAll('>', '›')

/** @type {Record<string, (text: string) => object>} */
const formats = {
  slack: (text) => ({ text, mrkdwn: false }),
  feishu: (text) => ({ msg_type: 'text', content: { text } }),
}

/** @param {import('@keeper/sdk').Keeper} keeper */
export default function sendProblems(keeper) {
  const { CHAT_WEBHOOK: url = '', CHAT_FORMAT = 'slack' } = process.env
  const bodyOf = formats[CHAT_FORMAT]
  if (!URL.canParse(url) || !bodyOf) throw new Error('set CHAT_WEBHOOK to a URL, and CHAT_FORMAT to slack or feishu')

  /** Throws unless the chat has taken the text, so that Keeper calls the handler again. */
  const send = async (/** @type {string} */ text) => {
    const response = await fetch(url, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(bodyOf(asText(text))),
      signal: AbortSignal.timeout(TIMEOUT_MS),
    })
    const answer = await response.text()
    // Feishu refuses a message with the status 200 and a `code` other than 0.
    if (!response.ok || (CHAT_FORMAT === 'feishu' && JSON.parse(answer).code !== 0))
      throw new Error(`the chat answered ${response.status}: ${answer.slice(0, 200)}`)
  }

  for (const [kind, word] of /** @type {const} */ ([
    ['problem.opened', 'Problem'],
    ['problem.closed', 'Resolved'],
  ]))
    keeper.onEvent({ kind }, async ({ problem }) => {
      if (!problem) return
      // The title may change while a problem lasts, so the part in brackets pairs the two lines.
      const since = new Date(problem.sinceMs).toISOString()
      await send(`${word}: ${problem.title} (${problem.kind} ${problem.subject}, since ${since})`)
    })
}

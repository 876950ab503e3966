import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core'

/** `CHROMIUM`, or `chromium` on the PATH. */
export const chromiumPath: string | undefined =
  process.env.CHROMIUM ??
  (process.env.PATH ?? '')
    .split(delimiter)
    .map((folder) => join(folder, 'chromium'))
    .find(existsSync)

/** The browser resolves no name, so it reaches nothing but this machine. */
export function launchBrowser(): Promise<Browser> {
  if (!chromiumPath) throw new Error('no browser: `apt-get install chromium`, or name one in CHROMIUM')
  const args = [
    '--disable-gpu',
    '--disable-quic',
    '--no-proxy-server',
    '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
  ]
  return chromium.launch({ executablePath: chromiumPath, args })
}

export interface Visit {
  readonly page: Page
  /** Script errors, CSP reports, alerts, and requests to anything but the keeper. */
  readonly faults: readonly string[]
  /** Opens `#/path`. */
  go(path: string): Promise<unknown>
  /** Waits until the page has this text. Rejects with the text that it has instead. */
  shows(text: string | RegExp, selector?: string): Promise<void>
  /** Rejects if the view is wider than 380 px on a phone. With `KEEPER_SCREENSHOTS`, it writes both pictures into that folder. */
  fitsPhone(name: string): Promise<void>
}

/** A tab of a new browser profile for the console at `host:port`, or at `options.baseURL`. */
export async function visit(browser: Browser, address: string, options: BrowserContextOptions = {}): Promise<Visit> {
  const { baseURL = `http://${address}` } = options
  const page = await browser.newPage({ baseURL, viewport: { width: 1280, height: 720 }, locale: 'en', ...options })
  const faults: string[] = []
  page.on('pageerror', (error) => faults.push(error.stack ?? error.message))
  page.on('dialog', (dialog) => faults.push(`dialog: ${dialog.message()}`))
  page.on('console', (message) => /Content.Security.Policy/i.test(message.text()) && faults.push(message.text()))
  page.on('request', (request) => new URL(request.url()).origin === baseURL || faults.push(request.url()))
  return {
    page,
    faults,
    go: (path) => page.goto(`/#/${path}`),
    async fitsPhone(name) {
      const folder = process.env.KEEPER_SCREENSHOTS
      for (const width of [380, 1280]) {
        await page.setViewportSize({ width, height: 720 })
        if (folder) await page.screenshot({ path: join(folder, `${name}-${width}.png`), fullPage: true })
        const needed: number = await page.evaluate('document.documentElement.scrollWidth')
        if (needed > width) throw new Error(`${name} needs ${needed} of ${width} px`)
      }
    },
    shows: (hasText, selector = 'main') =>
      page
        .locator(selector, { hasText })
        .first()
        .waitFor()
        .catch(async () => {
          throw new Error(`no ${hasText} in ${selector}:\n${await page.textContent('body')}\n${faults.join('\n')}`)
        }),
  }
}

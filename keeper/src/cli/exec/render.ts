import type { Lists, RenderedText } from '@keeper/agent'
import type { Lacks } from '../../compiler/refs/process.js'
import { type RenderedConfig, rendered } from '../../compiler/render/rendered.js'
import type { RenderTarget } from '../../compiler/types.js'

const underExec: Lacks = {
  address: 'set KEEPER_ADDRESS for keeper exec',
  data: 'set KEEPER_DATA_DIR for keeper exec',
  port: (name) => `set KEEPER_PORT_${name.toUpperCase()} for keeper exec`,
}

/** As `rendered`, for `keeper exec`. It takes the address, folder and ports from the variables that an agent would set. */
export function renderedByExec(
  target: RenderTarget,
  config: RenderedConfig,
  instance: string,
  lists: Lists,
  env = process.env,
): Promise<RenderedText> {
  const ports = (name: string): number | undefined => {
    const text = env[`KEEPER_PORT_${name.toUpperCase()}`] ?? ''
    return /^\d{1,5}$/.test(text) ? Number(text) : undefined
  }
  const own = {
    instance,
    address: env.KEEPER_ADDRESS || undefined,
    data: env.KEEPER_DATA_DIR || undefined,
    port: ports,
  }
  return rendered(target, config, own, lists, underExec)
}

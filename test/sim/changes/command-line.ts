import { EventEmitter } from 'node:events'
import { run } from '../../../keeper/src/cli/program.js'
import type { Computer } from '../fleet/computer.js'
import { Service } from '../fleet/service.js'

export const SITES_FILE = '/repo/keeper-sites.yaml'

/** The real `keeper ARGS…` as a simulated process. Its output goes into the trace. */
export class CommandLine {
  readonly service: Service
  readonly lines: string[] = []
  /** Undefined while it runs, and when it was killed. */
  exitCode: number | undefined

  constructor(computer: Computer, args: readonly string[], name = 'keeper') {
    const service = new Service(computer, name)
    const write = (text: string): boolean => {
      for (const line of text.split('\n').filter(Boolean)) {
        this.lines.push(line)
        service.note(`> ${line}`)
      }
      return true
    }
    const stdout = Object.assign(new EventEmitter(), { write }) as unknown as NodeJS.WritableStream
    this.service = service.run(async () => {
      // From here on, the stand-ins know their caller.
      await service.sleep(0)
      service.note(`$ keeper ${args.join(' ')}`)
      this.exitCode = await run(args, { env: { KEEPER_SITES: SITES_FILE }, stdout, stderr: stdout, on() {}, off() {} })
      service.exit(this.exitCode)
    })
  }
}

/** The three families of the basic tools that a Linux host may have. */

import { existsSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'

export const toolSets = ['GNU', 'uutils', 'BusyBox'] as const
export type ToolSet = (typeof toolSets)[number]

const UUTILS = '/usr/lib/cargo/bin/coreutils'
const BUSYBOX = '/usr/bin/busybox'
const ofBusyBox =
  'awk cat chmod chown cmp cp cut date df dirname find grep gzip head id ln mkdir mktemp mv readlink realpath rm sed sh sha256sum sort stat sync tail tar timeout uname'

export const hasToolSets: boolean = existsSync(UUTILS) && existsSync(BUSYBOX)

/** Fills a folder with links, for the start of a PATH. GNU's tools are the system's own. */
export function linkTools(tools: ToolSet, folder: string): void {
  mkdirSync(folder, { recursive: true })
  if (tools === 'uutils') for (const name of readdirSync(UUTILS)) symlinkSync(join(UUTILS, name), join(folder, name))
  if (tools === 'BusyBox') for (const name of ofBusyBox.split(' ')) symlinkSync(BUSYBOX, join(folder, name))
}

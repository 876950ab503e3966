/** The differences between operating systems. No other file of the SDK reads `process.platform`. */

export interface Platform {
  /** The kind of a local socket. Only a `file` outlives its process. */
  readonly sockets: 'abstract' | 'pipe' | 'file'
  /** A file's mode says who may read it. */
  readonly hasFileModes: boolean
  readonly syncsFolders: boolean
}

export function platformOf(name: NodeJS.Platform): Platform {
  if (name === 'win32') return { sockets: 'pipe', hasFileModes: false, syncsFolders: false }
  return { sockets: name === 'linux' ? 'abstract' : 'file', hasFileModes: true, syncsFolders: true }
}

/** The platform of this process. */
export const platform: Platform = platformOf(process.platform)

import type { WorkTree } from '../../compiler/source/git.js'

export interface Commit {
  readonly id: string
  /** Includes the parents that a shallow clone lacks. */
  readonly parents: readonly string[]
  readonly committedMs: number
  /** `Name <email>` */
  readonly author: string
  readonly email: string
}

/** A file or a submodule that git tracks. */
export interface Tracked {
  readonly path: string
  readonly id: string
  readonly isSubmodule: boolean
  /** A sparse checkout may leave it out. */
  readonly isSparse: boolean
}

/** What Keeper asks of a repository. Paths start at `root`. A question rejects with E_HISTORY_UNKNOWN if an object cannot be read. */
export interface Repository extends WorkTree {
  /** The error of the git command, if the repository is read without it. */
  readonly gitError?: string
  /** HEAD and its newest ancestors, as far as the clone has them. */
  readonly ancestors: readonly string[]
  /** The oldest ancestors that the clone has. */
  ends(): Promise<Commit[]>
  /** The newest ancestors from `sinceMs` on that change `path`, without the commits `known` and their ancestors. */
  changing(path: string, sinceMs: number, known: readonly string[]): Promise<Commit[]>
  commit(id: string): Promise<Commit>
  fileAt(commit: string, path: string): Promise<Uint8Array | undefined>
  /** The id of a file in a commit. That of a submodule is its commit. */
  idAt(commit: string, path: string): Promise<string>
  tracked(path: string): Promise<Tracked[]>
  /** True if the files below `path` differ from HEAD, or git does not track some of them. */
  isUncommitted(path: string): Promise<boolean>
  /** Returns a test for the files below `folder`: has this one CRLF only because of git's settings on this machine? */
  isConverted(folder: string): Promise<(path: string, bytes: Uint8Array) => boolean | Promise<boolean>>
}

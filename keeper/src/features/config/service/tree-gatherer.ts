import type { ApplyRequest__Output, LackingParts, Diagnostic as WireDiagnostic } from '@keeper/proto'
import { invalidArgument, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { allocateShared, joinShared } from '../../../base/shared-bytes.js'
import type { Diagnostic, SourceFile, SourceTree } from '../../../compiler/types.js'
import type { KnownParts, PartsOffer } from './known-parts.js'

interface TreeMessage<Header> extends Pick<ApplyRequest__Output, 'file' | 'problem'> {
  readonly header?: Header | null
  readonly parts?: ApplyRequest__Output['parts']
}

/** Looks up the parts of a request, and reports the missing ones to the client. */
interface PartsExchange {
  readonly parts: KnownParts
  readonly principal: string
  readonly sink: { send(answer: { lacking: LackingParts }): unknown }
}

/** Reads the files that a client sends for an apply or an edit. Throws E_TOO_LARGE, E_FRAME_ORDER, E_INVALID_ARGUMENT. */
export async function gather<Header>(
  requests: AsyncIterable<TreeMessage<Header>>,
  exchange?: PartsExchange,
  bounds: TreeBounds = limits,
): Promise<{ header: Header; tree: SourceTree }> {
  const gatherer = new TreeGatherer(bounds)
  let header: Header | undefined
  let offer: PartsOffer | undefined
  for await (const request of requests) {
    if (request.header) {
      if (header) throw new KeeperError('E_FRAME_ORDER', 'an apply or an edit has one header')
      header = request.header
    } else if (!header) throw new KeeperError('E_FRAME_ORDER', 'the first message of an apply or an edit is its header')
    else if (request.file) {
      const file = gatherer.piece(request.file)
      if (file) offer?.add(request.file.part, file)
    } else if (request.problem) gatherer.problem(diagnosticOf(request.problem))
    else if (request.parts && exchange) {
      if (offer) throw new KeeperError('E_FRAME_ORDER', 'a directory announces its parts once')
      offer = exchange.parts.offer(exchange.principal, request.parts.hashes)
      for (const file of offer.known) gatherer.known(file)
      exchange.sink.send({ lacking: { parts: offer.lacking } })
    }
  }
  if (!header) throw new KeeperError('E_FRAME_ORDER', 'an apply or an edit begins with a header')
  offer?.end()
  return { header, tree: gatherer.tree() }
}

interface FilePiece {
  readonly path: string
  readonly bytes: Uint8Array
  readonly last: boolean
  /** The length of the whole file, sent with its first piece; 0 if the client does not declare it. */
  readonly length: number
}

interface TreeBounds {
  readonly treeBytesMax: number
  readonly treeFilesMax: number
}

/** Assembles a directory from the file pieces that a client streams. */
export class TreeGatherer {
  readonly #bounds: TreeBounds
  readonly #files = new Map<string, SourceFile>()
  readonly #problems: Diagnostic[] = []
  #open: OpenFile | undefined
  #bytes = 0

  constructor(bounds: TreeBounds) {
    this.#bounds = bounds
  }

  /** Returns the file after its last piece. Throws E_TOO_LARGE, E_FRAME_ORDER, E_INVALID_ARGUMENT. */
  piece({ path, bytes, last, length }: FilePiece): SourceFile | undefined {
    if (path === '' || path.startsWith('/') || path.split('/').includes('..'))
      throw invalidArgument(`no path in a directory: ${path.slice(0, 256)}`)
    this.#count(path, bytes)
    if (this.#open && this.#open.path !== path)
      throw new KeeperError('E_FRAME_ORDER', `${this.#open.path} was not ended`)
    if (length > limits.fileBytesMax) throw tooLarge(`a file of ${length} bytes: ${path.slice(0, 256)}`)
    this.#open ??= new OpenFile(path, length)
    this.#open.put(bytes)
    if (!last) return undefined
    const file = { path, bytes: this.#open.end() }
    this.#open = undefined
    this.#add(file)
    return file
  }

  /** Adds a file that has come in an earlier request. Throws as `piece`. */
  known(file: SourceFile): void {
    this.#count(file.path, file.bytes)
    this.#add(file)
  }

  #add(file: SourceFile): void {
    const { path } = file
    if (this.#files.has(path)) throw new KeeperError('E_INVALID_ARGUMENT', `${path} came twice`, { path })
    this.#files.set(path, file)
  }

  /** Records a problem that the client found while it read the directory. */
  problem(problem: Diagnostic): void {
    if (this.#problems.length < limits.diagnosticsMax) this.#problems.push(problem)
  }

  /** Throws E_FRAME_ORDER when the last file is incomplete. */
  tree(): SourceTree {
    if (this.#open) throw new KeeperError('E_FRAME_ORDER', `${this.#open.path} was not ended`)
    return { files: [...this.#files.values()].sort((a, b) => (a.path < b.path ? -1 : 1)), problems: this.#problems }
  }

  /** Counts the piece against the limits of a directory. */
  #count(path: string, bytes: Uint8Array): void {
    this.#bytes += bytes.length + Buffer.byteLength(path)
    const { treeBytesMax, treeFilesMax } = this.#bounds
    if (this.#bytes > treeBytesMax) throw tooLarge(`more than ${treeBytesMax} bytes`)
    if (this.#files.size >= treeFilesMax) throw tooLarge(`more than ${treeFilesMax} files`)
  }
}

/** A partly received file. If its length is declared, pieces go straight into the array that the compiler reads. */
class OpenFile {
  readonly path: string
  readonly #whole: Uint8Array | undefined
  readonly #pieces: Uint8Array[] = []
  #length = 0

  constructor(path: string, length: number) {
    this.path = path
    this.#whole = length > 0 ? allocateShared(length) : undefined
  }

  put(bytes: Uint8Array): void {
    if (!this.#whole) this.#pieces.push(bytes)
    else if (this.#length + bytes.length > this.#whole.length) throw this.#otherLength(this.#whole)
    else this.#whole.set(bytes, this.#length)
    this.#length += bytes.length
  }

  end(): Uint8Array {
    if (!this.#whole) return joinShared(this.#pieces)
    if (this.#length < this.#whole.length) throw this.#otherLength(this.#whole)
    return this.#whole
  }

  #otherLength({ length }: Uint8Array): KeeperError {
    return invalidArgument(`${this.path} does not have the announced ${length} bytes`)
  }
}

const tooLarge = (what: string): KeeperError => new KeeperError('E_TOO_LARGE', `the directory has ${what}`)

const severities = new Set(['error', 'warning', 'note'])

const diagnosticOf = (
  wire: Required<Pick<WireDiagnostic, 'severity' | 'rule' | 'file' | 'message'>> & WireDiagnostic,
): Diagnostic => ({
  severity: severities.has(wire.severity) ? (wire.severity as Diagnostic['severity']) : 'error',
  rule: wire.rule,
  file: wire.file,
  ...(wire.line ? { line: wire.line } : {}),
  ...(wire.column ? { column: wire.column } : {}),
  ...(wire.pointer ? { pointer: wire.pointer } : {}),
  message: wire.message,
})

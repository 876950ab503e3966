import type { SchemaCompiler } from '../schema/schema.js'
import type { Settings } from '../source/settings.js'

export interface TreeContext {
  readonly settings: Settings
  /** Labels that every process of this keeper has. */
  readonly labels: Readonly<Record<string, string>>
  readonly schemas: SchemaCompiler
  /** Called with a file's path before work on it begins. */
  onProgress(path: string): void
}

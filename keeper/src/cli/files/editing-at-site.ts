/** What `keeper edit` and `keeper scale` share: which site's overlay takes the change, and the advice on what to commit. */

import { shellWord } from '../../base/safe-text.js'
import { changedLines } from '../../compiler/diff/hunks.js'
import type { EditedFile } from '../../features/config/editing.js'
import type { Context } from '../types.js'

export interface EditedSite {
  /** The keepers' labels. */
  readonly labels: Readonly<Record<string, string>>
  /** The name in `--site`, if the keepers have it as their label. */
  readonly site: string | undefined
}

export async function editedSite({ client, namespace }: Context, given: string | undefined): Promise<EditedSite> {
  const { labels } = await client.call('cluster', 'Status', { namespace })
  return { labels, site: labels.site === given ? given : undefined }
}

/** Says which lines end the hold. `given` is the value of `--site`. */
export function commitAdvice({ output }: Context, name: string, file: EditedFile, given: string | undefined): string[] {
  const { path, before, after } = file
  const isShared = given !== undefined && !path.includes('@')
  return [
    `commit these lines to ${path}, and the next apply ends the hold`,
    ...changedLines(before, after).map((line) => `    ${line}`),
    `\`keeper pull ${shellWord(name)} --out ${shellWord(`DIR/${path}`)}${output.siteOption}\` writes the file`,
    ...(isShared
      ? [`warning · ${path} counts for all sites; what is only for ${given} belongs into an overlay @site=${given}`]
      : []),
  ]
}

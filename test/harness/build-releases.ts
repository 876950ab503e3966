/** Builds all releases, so that no test waits for their downloads. */

import { buildRelease, releases } from './older-keeper.js'

for (const release of releases) await buildRelease(release)

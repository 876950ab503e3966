/** @keeper/agent/programs: what `keeper exec` and the keepers share with agents. It runs on every system. */

export { ConfigFiles } from './files/config-files.js'
export type { FileRules } from './files/file-rules.js'
export type { Rendering } from './files/file-set.js'
export { commandKeys, commandsOf } from './launch/command-keys.js'
export { rangeOf } from './launch/port-range.js'
export { limits as programLimits } from './limits.js'
export { ListUpdates } from './lists/list-updates.js'
export { bindingFault, shareOf } from './permissions/bindings.js'
export { goCapture } from './proxy/go-capture.js'
export { confirmUp, endsProgram, NotUp, Prober, type ProbeTarget, probe } from './proxy/probe.js'
export { identify, statOf } from './system/proc.js'
export { type Spent, Tree } from './system/tree.js'

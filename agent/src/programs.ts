/** @keeper/agent/programs: what `keeper exec` and the keepers share with agents. It runs on every system. */

export { bindingFault, shareOf } from './bindings.js'
export { ConfigFiles, type FileRules, type Rendering } from './config-files.js'
export { goCapture } from './go-capture.js'
export { limits as programLimits } from './limits.js'
export { ListUpdates } from './list-updates.js'
export { rangeOf } from './port-range.js'
export { confirmUp, endsProgram, NotUp, Prober, type ProbeTarget, probe } from './probe.js'
export { identify, statOf } from './proc.js'
export { type Spent, Tree } from './tree.js'

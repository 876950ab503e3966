/** @keeper/agent/programs: what `keeper exec` shares with agents. It runs on every system. */

export { ConfigFiles, type FileRules, type Rendering } from './config-files.js'
export { limits as programLimits } from './limits.js'
export { confirmUp, endsProgram, Prober, type ProbeTarget, probe } from './probe.js'

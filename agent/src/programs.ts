/** @keeper/agent/programs: what `keeper exec` shares with agents. It runs on every system. */

export { limits as programLimits } from './limits.js'
export { Prober, type ProbeTarget, probe } from './probe.js'

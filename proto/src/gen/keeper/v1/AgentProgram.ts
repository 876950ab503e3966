// Original file: proto/keeper/v1/agent.proto

import type { AgentArtefact as _keeper_v1_AgentArtefact, AgentArtefact__Output as _keeper_v1_AgentArtefact__Output } from '../../keeper/v1/AgentArtefact.js';
import type { ScalarMap as _keeper_v1_ScalarMap, ScalarMap__Output as _keeper_v1_ScalarMap__Output } from '../../keeper/v1/ScalarMap.js';
import type { TextMap as _keeper_v1_TextMap, TextMap__Output as _keeper_v1_TextMap__Output } from '../../keeper/v1/TextMap.js';
import type { ScalarList as _keeper_v1_ScalarList, ScalarList__Output as _keeper_v1_ScalarList__Output } from '../../keeper/v1/ScalarList.js';
import type { AgentProgramLimits as _keeper_v1_AgentProgramLimits, AgentProgramLimits__Output as _keeper_v1_AgentProgramLimits__Output } from '../../keeper/v1/AgentProgramLimits.js';
import type { AgentLogLimits as _keeper_v1_AgentLogLimits, AgentLogLimits__Output as _keeper_v1_AgentLogLimits__Output } from '../../keeper/v1/AgentLogLimits.js';

// Original file: proto/keeper/v1/agent.proto

export const _keeper_v1_AgentProgram_OnChange = {
  ON_CHANGE_UNSPECIFIED: 'ON_CHANGE_UNSPECIFIED',
  ON_CHANGE_RESTART: 'ON_CHANGE_RESTART',
  ON_CHANGE_SIGNAL: 'ON_CHANGE_SIGNAL',
  ON_CHANGE_REREAD: 'ON_CHANGE_REREAD',
} as const;

export type _keeper_v1_AgentProgram_OnChange =
  | 'ON_CHANGE_UNSPECIFIED'
  | 0
  | 'ON_CHANGE_RESTART'
  | 1
  | 'ON_CHANGE_SIGNAL'
  | 2
  | 'ON_CHANGE_REREAD'
  | 3

export type _keeper_v1_AgentProgram_OnChange__Output = typeof _keeper_v1_AgentProgram_OnChange[keyof typeof _keeper_v1_AgentProgram_OnChange]

export interface AgentProgram {
  'command'?: (string)[];
  'artefact'?: (_keeper_v1_AgentArtefact | null);
  'user'?: (string);
  'data'?: (boolean);
  'env'?: (_keeper_v1_ScalarMap | null);
  'ports'?: (_keeper_v1_ScalarMap | null);
  'up'?: (string);
  'render'?: (_keeper_v1_TextMap | null);
  'signal'?: (string);
  'stopSignal'?: (string);
  'onChange'?: (_keeper_v1_AgentProgram_OnChange);
  'check'?: (_keeper_v1_ScalarList | null);
  'pprof'?: (string);
  'version'?: (string);
  'limits'?: (_keeper_v1_AgentProgramLimits | null);
  'logs'?: (_keeper_v1_AgentLogLimits | null);
  'verify'?: (_keeper_v1_ScalarList | null);
  'init'?: (_keeper_v1_ScalarList | null);
  'metrics'?: (string);
  '_artefact'?: "artefact";
  '_user'?: "user";
  '_data'?: "data";
  '_env'?: "env";
  '_ports'?: "ports";
  '_up'?: "up";
  '_render'?: "render";
  '_signal'?: "signal";
  '_stopSignal'?: "stopSignal";
  '_onChange'?: "onChange";
  '_check'?: "check";
  '_pprof'?: "pprof";
  '_version'?: "version";
  '_limits'?: "limits";
  '_logs'?: "logs";
  '_verify'?: "verify";
  '_init'?: "init";
  '_metrics'?: "metrics";
}

export interface AgentProgram__Output {
  'command': (string)[];
  'artefact'?: (_keeper_v1_AgentArtefact__Output | null);
  'user'?: (string);
  'data'?: (boolean);
  'env'?: (_keeper_v1_ScalarMap__Output | null);
  'ports'?: (_keeper_v1_ScalarMap__Output | null);
  'up'?: (string);
  'render'?: (_keeper_v1_TextMap__Output | null);
  'signal'?: (string);
  'stopSignal'?: (string);
  'onChange'?: (_keeper_v1_AgentProgram_OnChange__Output);
  'check'?: (_keeper_v1_ScalarList__Output | null);
  'pprof'?: (string);
  'version'?: (string);
  'limits'?: (_keeper_v1_AgentProgramLimits__Output | null);
  'logs'?: (_keeper_v1_AgentLogLimits__Output | null);
  'verify'?: (_keeper_v1_ScalarList__Output | null);
  'init'?: (_keeper_v1_ScalarList__Output | null);
  'metrics'?: (string);
  '_artefact'?: "artefact";
  '_user'?: "user";
  '_data'?: "data";
  '_env'?: "env";
  '_ports'?: "ports";
  '_up'?: "up";
  '_render'?: "render";
  '_signal'?: "signal";
  '_stopSignal'?: "stopSignal";
  '_onChange'?: "onChange";
  '_check'?: "check";
  '_pprof'?: "pprof";
  '_version'?: "version";
  '_limits'?: "limits";
  '_logs'?: "logs";
  '_verify'?: "verify";
  '_init'?: "init";
  '_metrics'?: "metrics";
}

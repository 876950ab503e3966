// Original file: proto/keeper/v1/agent.proto

import type { KeptExit as _keeper_v1_KeptExit, KeptExit__Output as _keeper_v1_KeptExit__Output } from '../../keeper/v1/KeptExit.js';

export interface KeptExitList {
  'items'?: (_keeper_v1_KeptExit)[];
}

export interface KeptExitList__Output {
  'items': (_keeper_v1_KeptExit__Output)[];
}

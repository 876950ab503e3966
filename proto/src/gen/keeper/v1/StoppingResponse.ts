// Original file: proto/keeper/v1/operations.proto

import type { StoppingProcess as _keeper_v1_StoppingProcess, StoppingProcess__Output as _keeper_v1_StoppingProcess__Output } from '../../keeper/v1/StoppingProcess.js';

export interface StoppingResponse {
  'processes'?: (_keeper_v1_StoppingProcess)[];
}

export interface StoppingResponse__Output {
  'processes': (_keeper_v1_StoppingProcess__Output)[];
}

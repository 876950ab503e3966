// Original file: proto/keeper/v1/stacks.proto

import type { KeptExit as _keeper_v1_KeptExit, KeptExit__Output as _keeper_v1_KeptExit__Output } from '../../keeper/v1/KeptExit.js';
import type { Long } from '@grpc/proto-loader';

export interface ExitsResponse {
  'instance'?: (string);
  'exits'?: (_keeper_v1_KeptExit)[];
  'missing'?: (string)[];
  'oldSinceMs'?: (number | string | Long);
}

export interface ExitsResponse__Output {
  'instance': (string);
  'exits': (_keeper_v1_KeptExit__Output)[];
  'missing': (string)[];
  'oldSinceMs': (string);
}

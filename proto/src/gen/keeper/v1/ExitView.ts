// Original file: proto/keeper/v1/deploy.proto

import type { ProcessCause as _keeper_v1_ProcessCause, ProcessCause__Output as _keeper_v1_ProcessCause__Output } from '../../keeper/v1/ProcessCause.js';
import type { Long } from '@grpc/proto-loader';

export interface ExitView {
  'wallMs'?: (number | string | Long);
  'reason'?: (string);
  'cause'?: (_keeper_v1_ProcessCause | null);
}

export interface ExitView__Output {
  'wallMs': (string);
  'reason': (string);
  'cause': (_keeper_v1_ProcessCause__Output | null);
}

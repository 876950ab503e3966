// Original file: proto/keeper/v1/secrets.proto

import type { ProcessTouches as _keeper_v1_ProcessTouches, ProcessTouches__Output as _keeper_v1_ProcessTouches__Output } from '../../keeper/v1/ProcessTouches.js';
import type { PlannedWatch as _keeper_v1_PlannedWatch, PlannedWatch__Output as _keeper_v1_PlannedWatch__Output } from '../../keeper/v1/PlannedWatch.js';
import type { Long } from '@grpc/proto-loader';

export interface PutSecretResponse {
  'revision'?: (number | string | Long);
  'version'?: (number | string | Long);
  'usedBy'?: (string)[];
  'touches'?: (_keeper_v1_ProcessTouches | null);
  'skippedSteps'?: (string)[];
  'watch'?: (_keeper_v1_PlannedWatch | null);
}

export interface PutSecretResponse__Output {
  'revision': (string);
  'version': (string);
  'usedBy': (string)[];
  'touches': (_keeper_v1_ProcessTouches__Output | null);
  'skippedSteps': (string)[];
  'watch': (_keeper_v1_PlannedWatch__Output | null);
}

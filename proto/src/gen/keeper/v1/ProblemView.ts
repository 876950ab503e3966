// Original file: proto/keeper/v1/problems.proto

import type { ProblemSuspect as _keeper_v1_ProblemSuspect, ProblemSuspect__Output as _keeper_v1_ProblemSuspect__Output } from '../../keeper/v1/ProblemSuspect.js';
import type { ProblemConfig as _keeper_v1_ProblemConfig, ProblemConfig__Output as _keeper_v1_ProblemConfig__Output } from '../../keeper/v1/ProblemConfig.js';
import type { ProblemKeeper as _keeper_v1_ProblemKeeper, ProblemKeeper__Output as _keeper_v1_ProblemKeeper__Output } from '../../keeper/v1/ProblemKeeper.js';
import type { ProblemProfile as _keeper_v1_ProblemProfile, ProblemProfile__Output as _keeper_v1_ProblemProfile__Output } from '../../keeper/v1/ProblemProfile.js';
import type { ProcessCause as _keeper_v1_ProcessCause, ProcessCause__Output as _keeper_v1_ProcessCause__Output } from '../../keeper/v1/ProcessCause.js';
import type { Long } from '@grpc/proto-loader';

export interface ProblemView {
  'kind'?: (string);
  'subject'?: (string);
  'role'?: (string);
  'sinceMs'?: (number | string | Long);
  'reason'?: (string);
  'processes'?: (string)[];
  'count'?: (number);
  'suspects'?: (_keeper_v1_ProblemSuspect)[];
  'undo'?: (string);
  'title'?: (string);
  'detail'?: (string);
  'advice'?: (string);
  'command'?: (string)[];
  'config'?: (_keeper_v1_ProblemConfig | null);
  'keeper'?: (_keeper_v1_ProblemKeeper | null);
  'wanted'?: (number);
  'rollout'?: (number | string | Long);
  'lagMs'?: (number | string);
  'stallMs'?: (number | string);
  'errors'?: (number | string);
  'profile'?: (_keeper_v1_ProblemProfile | null);
  'cause'?: (_keeper_v1_ProcessCause | null);
  'reasonOf'?: (string);
  'withoutAgent'?: (boolean);
}

export interface ProblemView__Output {
  'kind': (string);
  'subject': (string);
  'role': (string);
  'sinceMs': (string);
  'reason': (string);
  'processes': (string)[];
  'count': (number);
  'suspects': (_keeper_v1_ProblemSuspect__Output)[];
  'undo': (string);
  'title': (string);
  'detail': (string);
  'advice': (string);
  'command': (string)[];
  'config': (_keeper_v1_ProblemConfig__Output | null);
  'keeper': (_keeper_v1_ProblemKeeper__Output | null);
  'wanted': (number);
  'rollout': (string);
  'lagMs': (number);
  'stallMs': (number);
  'errors': (number);
  'profile': (_keeper_v1_ProblemProfile__Output | null);
  'cause': (_keeper_v1_ProcessCause__Output | null);
  'reasonOf': (string);
  'withoutAgent': (boolean);
}

// Original file: proto/keeper/v1/rollout.proto

import type { Long } from '@grpc/proto-loader';

export interface ChangeVerdict {
  'state'?: (string);
  'cause'?: (string);
  'reason'?: (string);
  'role'?: (string);
  'changed'?: (number);
  'changedWell'?: (number);
  'unchanged'?: (number);
  'unchangedWell'?: (number);
  'sickBefore'?: (string)[];
  'sickBeforeCount'?: (number);
  'doubted'?: (string)[];
  'idleStandbys'?: (number);
  'revision'?: (number | string | Long);
  'fate'?: (string);
  'watchLeftMs'?: (number);
  'errors'?: (string);
}

export interface ChangeVerdict__Output {
  'state': (string);
  'cause': (string);
  'reason': (string);
  'role': (string);
  'changed': (number);
  'changedWell': (number);
  'unchanged': (number);
  'unchangedWell': (number);
  'sickBefore': (string)[];
  'sickBeforeCount': (number);
  'doubted': (string)[];
  'idleStandbys': (number);
  'revision': (string);
  'fate': (string);
  'watchLeftMs': (number);
  'errors': (string);
}

// Original file: proto/keeper/v1/control.proto

import type { ProcessCause as _keeper_v1_ProcessCause, ProcessCause__Output as _keeper_v1_ProcessCause__Output } from '../../keeper/v1/ProcessCause.js';
import type { Long } from '@grpc/proto-loader';

export interface EventView {
  'revision'?: (number | string | Long);
  'wallMs'?: (number | string | Long);
  'kind'?: (string);
  'text'?: (string);
  'author'?: (string);
  'reason'?: (string);
  'source'?: (string);
  'names'?: (string)[];
  'changeSet'?: (string);
  'code'?: (string);
  'about'?: (string);
  'ending'?: (string);
  'cause'?: (_keeper_v1_ProcessCause | null);
}

export interface EventView__Output {
  'revision': (string);
  'wallMs': (string);
  'kind': (string);
  'text': (string);
  'author': (string);
  'reason': (string);
  'source': (string);
  'names': (string)[];
  'changeSet': (string);
  'code': (string);
  'about': (string);
  'ending': (string);
  'cause': (_keeper_v1_ProcessCause__Output | null);
}

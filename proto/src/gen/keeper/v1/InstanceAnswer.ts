// Original file: proto/keeper/v1/calls.proto

import type { AnswerState as _keeper_v1_AnswerState, AnswerState__Output as _keeper_v1_AnswerState__Output } from '../../keeper/v1/AnswerState.js';

export interface InstanceAnswer {
  'instance'?: (string);
  'state'?: (_keeper_v1_AnswerState);
  'reason'?: (string);
  'resultJson'?: (string);
  '_reason'?: "reason";
}

export interface InstanceAnswer__Output {
  'instance': (string);
  'state': (_keeper_v1_AnswerState__Output);
  'reason'?: (string);
  'resultJson': (string);
  '_reason'?: "reason";
}

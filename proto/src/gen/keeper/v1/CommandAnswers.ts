// Original file: proto/keeper/v1/calls.proto

import type { InstanceAnswer as _keeper_v1_InstanceAnswer, InstanceAnswer__Output as _keeper_v1_InstanceAnswer__Output } from '../../keeper/v1/InstanceAnswer.js';

export interface CommandAnswers {
  'part'?: (number);
  'answers'?: (_keeper_v1_InstanceAnswer)[];
}

export interface CommandAnswers__Output {
  'part': (number);
  'answers': (_keeper_v1_InstanceAnswer__Output)[];
}

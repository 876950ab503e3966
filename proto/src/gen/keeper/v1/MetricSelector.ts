// Original file: proto/keeper/v1/life.proto

import type { LabelMatcher as _keeper_v1_LabelMatcher, LabelMatcher__Output as _keeper_v1_LabelMatcher__Output } from '../../keeper/v1/LabelMatcher.js';

export interface MetricSelector {
  'text'?: (string);
  'metric'?: (string);
  'matchers'?: (_keeper_v1_LabelMatcher)[];
}

export interface MetricSelector__Output {
  'text': (string);
  'metric': (string);
  'matchers': (_keeper_v1_LabelMatcher__Output)[];
}

// Original file: proto/keeper/v1/life.proto

import type { MetricSelector as _keeper_v1_MetricSelector, MetricSelector__Output as _keeper_v1_MetricSelector__Output } from '../../keeper/v1/MetricSelector.js';
import type { Long } from '@grpc/proto-loader';

export interface Assignment {
  'stopped'?: (boolean);
  'atOnce'?: (boolean);
  'hasSlots'?: (boolean);
  'slot'?: (number);
  'epoch'?: (number | string | Long);
  'keepWhenCutOff'?: (boolean);
  'startMs'?: (number);
  'drainMs'?: (number);
  'stopMs'?: (number);
  'reason'?: (string);
  'slots'?: (number);
  'resized'?: (boolean);
  'sampled'?: (_keeper_v1_MetricSelector)[];
  'counted'?: (_keeper_v1_MetricSelector)[];
}

export interface Assignment__Output {
  'stopped': (boolean);
  'atOnce': (boolean);
  'hasSlots': (boolean);
  'slot': (number);
  'epoch': (string);
  'keepWhenCutOff': (boolean);
  'startMs': (number);
  'drainMs': (number);
  'stopMs': (number);
  'reason': (string);
  'slots': (number);
  'resized': (boolean);
  'sampled': (_keeper_v1_MetricSelector__Output)[];
  'counted': (_keeper_v1_MetricSelector__Output)[];
}

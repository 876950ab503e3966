// Original file: proto/keeper/v1/life.proto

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
}

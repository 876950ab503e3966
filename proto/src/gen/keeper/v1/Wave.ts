// Original file: proto/keeper/v1/admin.proto

import type { Long } from '@grpc/proto-loader';

export interface Wave {
  'changeSet'?: (string);
  'checkedRevision'?: (number | string | Long);
  'needsUndo'?: (boolean);
  'leavesOut'?: (boolean);
  'leftOut'?: (string)[];
  'watchMs'?: (number);
  '_watchMs'?: "watchMs";
}

export interface Wave__Output {
  'changeSet': (string);
  'checkedRevision': (string);
  'needsUndo': (boolean);
  'leavesOut': (boolean);
  'leftOut': (string)[];
  'watchMs'?: (number);
  '_watchMs'?: "watchMs";
}

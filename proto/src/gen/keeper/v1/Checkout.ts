// Original file: proto/keeper/v1/admin.proto

import type { Long } from '@grpc/proto-loader';

export interface Checkout {
  'commits'?: (string)[];
  'committedMs'?: (number | string | Long);
  'seen'?: (string)[];
  'isAnswered'?: (boolean);
  'emails'?: (string)[];
  'lacking'?: (string)[];
  'branch'?: (string);
  'isUnpushed'?: (boolean);
}

export interface Checkout__Output {
  'commits': (string)[];
  'committedMs': (string);
  'seen': (string)[];
  'isAnswered': (boolean);
  'emails': (string)[];
  'lacking': (string)[];
  'branch': (string);
  'isUnpushed': (boolean);
}

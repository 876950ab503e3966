// Original file: proto/keeper/v1/zookeeper.proto

import type { Long } from '@grpc/proto-loader';

export interface OpenSubtreeRequest {
  'root'?: (string);
  'run'?: (string);
  'aborted'?: (boolean);
  'nodes'?: (number);
  'discarded'?: (number);
  'sourceZxid'?: (number | string | Long);
  'prefix'?: (string);
}

export interface OpenSubtreeRequest__Output {
  'root': (string);
  'run': (string);
  'aborted': (boolean);
  'nodes': (number);
  'discarded': (number);
  'sourceZxid': (string);
  'prefix': (string);
}

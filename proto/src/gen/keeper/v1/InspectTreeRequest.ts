// Original file: proto/keeper/v1/zookeeper.proto

import type { Long } from '@grpc/proto-loader';

export interface InspectTreeRequest {
  'root'?: (string);
  'sourceSession'?: (number | string | Long);
}

export interface InspectTreeRequest__Output {
  'root': (string);
  'sourceSession': (string);
}

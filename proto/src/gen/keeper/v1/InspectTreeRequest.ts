// Original file: proto/keeper/v1/zookeeper.proto

import type { Long } from '@grpc/proto-loader';

export interface InspectTreeRequest {
  'root'?: (string);
  'sourceSession'?: (number | string | Long);
  'withPorts'?: (boolean);
}

export interface InspectTreeRequest__Output {
  'root': (string);
  'sourceSession': (string);
  'withPorts': (boolean);
}

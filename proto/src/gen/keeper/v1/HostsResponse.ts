// Original file: proto/keeper/v1/deploy.proto

import type { HostView as _keeper_v1_HostView, HostView__Output as _keeper_v1_HostView__Output } from '../../keeper/v1/HostView.js';
import type { Long } from '@grpc/proto-loader';

export interface HostsResponse {
  'hosts'?: (_keeper_v1_HostView)[];
  'brake'?: (string);
  'brakeMs'?: (number | string | Long);
  'oldSinceMs'?: (number | string | Long);
}

export interface HostsResponse__Output {
  'hosts': (_keeper_v1_HostView__Output)[];
  'brake': (string);
  'brakeMs': (string);
  'oldSinceMs': (string);
}

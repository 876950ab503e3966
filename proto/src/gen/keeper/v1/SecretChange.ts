// Original file: proto/keeper/v1/admin.proto

import type { Long } from '@grpc/proto-loader';

export interface SecretChange {
  'name'?: (string);
  'version'?: (number | string | Long);
  'revision'?: (number | string | Long);
  'changeSet'?: (string);
  'author'?: (string);
  'reason'?: (string);
  'action'?: (string);
  'wallMs'?: (number | string | Long);
}

export interface SecretChange__Output {
  'name': (string);
  'version': (string);
  'revision': (string);
  'changeSet': (string);
  'author': (string);
  'reason': (string);
  'action': (string);
  'wallMs': (string);
}

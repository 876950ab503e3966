// Original file: proto/keeper/v1/admin.proto

import type { KeyList as _keeper_v1_KeyList, KeyList__Output as _keeper_v1_KeyList__Output } from '../../keeper/v1/KeyList.js';

export interface KeyReport {
  'name'?: (string);
  'role'?: (string);
  'processes'?: (number);
  'instances'?: (string)[];
  'ignored'?: (_keeper_v1_KeyList | null);
  'unset'?: (_keeper_v1_KeyList | null);
}

export interface KeyReport__Output {
  'name': (string);
  'role': (string);
  'processes': (number);
  'instances': (string)[];
  'ignored': (_keeper_v1_KeyList__Output | null);
  'unset': (_keeper_v1_KeyList__Output | null);
}

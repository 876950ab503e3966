// Original file: proto/keeper/v1/admin.proto

import type { LostEdit as _keeper_v1_LostEdit, LostEdit__Output as _keeper_v1_LostEdit__Output } from '../../keeper/v1/LostEdit.js';
import type { Long } from '@grpc/proto-loader';

export interface UnseenPublish {
  'id'?: (string);
  'gitCommit'?: (string);
  'committedMs'?: (number | string | Long);
  'commits'?: (string)[];
  'place'?: (string);
  'edits'?: (_keeper_v1_LostEdit)[];
  'emails'?: (string)[];
  'branch'?: (string);
  'isUnpushed'?: (boolean);
}

export interface UnseenPublish__Output {
  'id': (string);
  'gitCommit': (string);
  'committedMs': (string);
  'commits': (string)[];
  'place': (string);
  'edits': (_keeper_v1_LostEdit__Output)[];
  'emails': (string)[];
  'branch': (string);
  'isUnpushed': (boolean);
}

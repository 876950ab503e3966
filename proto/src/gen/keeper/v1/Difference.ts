// Original file: proto/keeper/v1/admin.proto

import type { DiffPart as _keeper_v1_DiffPart, DiffPart__Output as _keeper_v1_DiffPart__Output } from '../../keeper/v1/DiffPart.js';

export interface Difference {
  'parts'?: (_keeper_v1_DiffPart)[];
  'omitted'?: (number);
  'skipped'?: (boolean);
}

export interface Difference__Output {
  'parts': (_keeper_v1_DiffPart__Output)[];
  'omitted': (number);
  'skipped': (boolean);
}

// Original file: proto/keeper/v1/admin.proto

import type { DiffHunk as _keeper_v1_DiffHunk, DiffHunk__Output as _keeper_v1_DiffHunk__Output } from '../../keeper/v1/DiffHunk.js';

export interface DiffPart {
  'kind'?: (string);
  'pointer'?: (string);
  'overlays'?: (string)[];
  'before'?: (string);
  'after'?: (string);
  'hunks'?: (_keeper_v1_DiffHunk)[];
  'removed'?: (number);
  'added'?: (number);
}

export interface DiffPart__Output {
  'kind': (string);
  'pointer': (string);
  'overlays': (string)[];
  'before': (string);
  'after': (string);
  'hunks': (_keeper_v1_DiffHunk__Output)[];
  'removed': (number);
  'added': (number);
}

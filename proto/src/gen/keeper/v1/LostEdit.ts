// Original file: proto/keeper/v1/admin.proto

import type { CountedPiece as _keeper_v1_CountedPiece, CountedPiece__Output as _keeper_v1_CountedPiece__Output } from '../../keeper/v1/CountedPiece.js';

export interface LostEdit {
  'path'?: (string);
  'fate'?: (string);
  'lines'?: (_keeper_v1_CountedPiece)[];
  'parts'?: (_keeper_v1_CountedPiece)[];
}

export interface LostEdit__Output {
  'path': (string);
  'fate': (string);
  'lines': (_keeper_v1_CountedPiece__Output)[];
  'parts': (_keeper_v1_CountedPiece__Output)[];
}

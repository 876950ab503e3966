// Original file: proto/keeper/v1/admin.proto


export interface CountedPiece {
  'hash'?: (number);
  'before'?: (number);
  'after'?: (number);
}

export interface CountedPiece__Output {
  'hash': (number);
  'before': (number);
  'after': (number);
}

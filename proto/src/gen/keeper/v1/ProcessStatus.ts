// Original file: proto/keeper/v1/operations.proto


export interface ProcessStatus {
  'level'?: (string);
  'condition'?: (string);
  'reason'?: (string);
  'warnings'?: (string)[];
}

export interface ProcessStatus__Output {
  'level': (string);
  'condition': (string);
  'reason': (string);
  'warnings': (string)[];
}

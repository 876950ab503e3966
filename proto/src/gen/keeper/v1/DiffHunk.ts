// Original file: proto/keeper/v1/admin.proto


export interface DiffHunk {
  'beforeStart'?: (number);
  'afterStart'?: (number);
  'lines'?: (string)[];
}

export interface DiffHunk__Output {
  'beforeStart': (number);
  'afterStart': (number);
  'lines': (string)[];
}

// Original file: proto/keeper/v1/admin.proto


export interface KeyList {
  'first'?: (string)[];
  'count'?: (number);
}

export interface KeyList__Output {
  'first': (string)[];
  'count': (number);
}

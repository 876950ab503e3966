// Original file: proto/keeper/v1/admin.proto


export interface TouchGroup {
  'how'?: (string);
  'count'?: (number);
  'processes'?: (string)[];
  'startOnly'?: (string)[];
}

export interface TouchGroup__Output {
  'how': (string);
  'count': (number);
  'processes': (string)[];
  'startOnly': (string)[];
}

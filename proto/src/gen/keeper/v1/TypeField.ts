// Original file: proto/keeper/v1/session.proto


export interface TypeField {
  'keys'?: (string)[];
  'node'?: (number);
  'spare'?: (boolean);
}

export interface TypeField__Output {
  'keys': (string)[];
  'node': (number);
  'spare': (boolean);
}

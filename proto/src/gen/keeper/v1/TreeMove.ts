// Original file: proto/keeper/v1/zookeeper.proto


export interface TreeMove {
  'root'?: (string);
  'hasMoved'?: (boolean);
  'closedFor'?: (string);
  'excluded'?: (string)[];
  'partial'?: (boolean);
}

export interface TreeMove__Output {
  'root': (string);
  'hasMoved': (boolean);
  'closedFor': (string);
  'excluded': (string)[];
  'partial': (boolean);
}

// Original file: proto/keeper/v1/zookeeper.proto


export interface CloseSubtreeRequest {
  'root'?: (string);
  'run'?: (string);
  'purpose'?: (string);
  'source'?: (string);
  'excluded'?: (string)[];
  'author'?: (string);
  'movesDigest'?: (string);
}

export interface CloseSubtreeRequest__Output {
  'root': (string);
  'run': (string);
  'purpose': (string);
  'source': (string);
  'excluded': (string)[];
  'author': (string);
  'movesDigest': (string);
}

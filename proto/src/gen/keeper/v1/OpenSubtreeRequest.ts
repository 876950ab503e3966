// Original file: proto/keeper/v1/zookeeper.proto


export interface OpenSubtreeRequest {
  'root'?: (string);
  'run'?: (string);
  'aborted'?: (boolean);
  'nodes'?: (number);
  'discarded'?: (number);
}

export interface OpenSubtreeRequest__Output {
  'root': (string);
  'run': (string);
  'aborted': (boolean);
  'nodes': (number);
  'discarded': (number);
}

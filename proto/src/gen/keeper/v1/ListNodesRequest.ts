// Original file: proto/keeper/v1/zookeeper.proto


export interface ListNodesRequest {
  'root'?: (string);
  'after'?: (string);
}

export interface ListNodesRequest__Output {
  'root': (string);
  'after': (string);
}

// Original file: proto/keeper/v1/zookeeper.proto


export interface PrepareImportResponse {
  'ready'?: (boolean);
}

export interface PrepareImportResponse__Output {
  'ready': (boolean);
}

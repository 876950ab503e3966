// Original file: proto/keeper/v1/zookeeper.proto


export interface PrepareImportRequest {
  'root'?: (string);
  'replace'?: (boolean);
}

export interface PrepareImportRequest__Output {
  'root': (string);
  'replace': (boolean);
}

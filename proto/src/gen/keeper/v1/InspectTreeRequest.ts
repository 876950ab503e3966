// Original file: proto/keeper/v1/zookeeper.proto


export interface InspectTreeRequest {
  'root'?: (string);
}

export interface InspectTreeRequest__Output {
  'root': (string);
}

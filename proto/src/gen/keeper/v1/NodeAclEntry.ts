// Original file: proto/keeper/v1/zookeeper.proto


export interface NodeAclEntry {
  'permissions'?: (number);
  'scheme'?: (string);
  'id'?: (string);
}

export interface NodeAclEntry__Output {
  'permissions': (number);
  'scheme': (string);
  'id': (string);
}

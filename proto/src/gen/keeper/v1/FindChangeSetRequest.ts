// Original file: proto/keeper/v1/changes.proto


export interface FindChangeSetRequest {
  'namespace'?: (string);
  'changeSet'?: (string);
  'author'?: (string);
}

export interface FindChangeSetRequest__Output {
  'namespace': (string);
  'changeSet': (string);
  'author': (string);
}

// Original file: proto/keeper/v1/problems.proto


export interface OtherProfile {
  'kind'?: (string);
  'id'?: (string);
}

export interface OtherProfile__Output {
  'kind': (string);
  'id': (string);
}

// Original file: proto/keeper/v1/problems.proto


export interface ProblemsRequest {
  'namespace'?: (string);
}

export interface ProblemsRequest__Output {
  'namespace': (string);
}

// Original file: proto/keeper/v1/problems.proto


export interface ProblemKeeper {
  'peer'?: (string);
  'spare'?: (number);
}

export interface ProblemKeeper__Output {
  'peer': (string);
  'spare': (number);
}

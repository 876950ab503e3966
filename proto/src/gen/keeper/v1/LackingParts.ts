// Original file: proto/keeper/v1/admin.proto


export interface LackingParts {
  'parts'?: (number)[];
}

export interface LackingParts__Output {
  'parts': (number)[];
}

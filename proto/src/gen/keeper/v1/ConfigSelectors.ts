// Original file: proto/keeper/v1/session.proto


export interface ConfigSelectors {
  'name'?: (string);
  'labels'?: (string)[];
}

export interface ConfigSelectors__Output {
  'name': (string);
  'labels': (string)[];
}

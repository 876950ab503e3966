// Original file: proto/keeper/v1/life.proto


export interface CommandInfo {
  'name'?: (string);
  'description'?: (string);
  'schemaJson'?: (string);
}

export interface CommandInfo__Output {
  'name': (string);
  'description': (string);
  'schemaJson': (string);
}

// Original file: proto/keeper/v1/operations.proto


export interface RoleSummary {
  'role'?: (string);
  'wanted'?: (number);
  'slots'?: (number);
  'deployed'?: (boolean);
  'job'?: (boolean);
  '_wanted'?: "wanted";
}

export interface RoleSummary__Output {
  'role': (string);
  'wanted'?: (number);
  'slots': (number);
  'deployed': (boolean);
  'job': (boolean);
  '_wanted'?: "wanted";
}

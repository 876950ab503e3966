// Original file: proto/keeper/v1/secrets.proto


export interface PlanSecretRequest {
  'namespace'?: (string);
  'name'?: (string);
  'value'?: (Buffer | Uint8Array | string);
  'mustExist'?: (boolean);
  'rollout'?: (boolean);
  'now'?: (boolean);
}

export interface PlanSecretRequest__Output {
  'namespace': (string);
  'name': (string);
  'value': (Buffer);
  'mustExist': (boolean);
  'rollout': (boolean);
  'now': (boolean);
}

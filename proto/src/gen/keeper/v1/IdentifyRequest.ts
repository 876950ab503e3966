// Original file: proto/keeper/v1/admin.proto


export interface IdentifyRequest {
  'tokenHash'?: (string);
}

export interface IdentifyRequest__Output {
  'tokenHash': (string);
}

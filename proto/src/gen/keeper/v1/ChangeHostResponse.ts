// Original file: proto/keeper/v1/deploy.proto


export interface ChangeHostResponse {
  'processes'?: (number);
}

export interface ChangeHostResponse__Output {
  'processes': (number);
}

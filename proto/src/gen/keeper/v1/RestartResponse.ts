// Original file: proto/keeper/v1/deploy.proto


export interface RestartResponse {
  'processes'?: (string)[];
}

export interface RestartResponse__Output {
  'processes': (string)[];
}

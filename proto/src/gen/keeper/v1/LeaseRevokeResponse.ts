// Original file: proto/keeper/v1/kv.proto


export interface LeaseRevokeResponse {
}

export interface LeaseRevokeResponse__Output {
}

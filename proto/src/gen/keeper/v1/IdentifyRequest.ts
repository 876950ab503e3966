// Original file: proto/keeper/v1/admin.proto


export interface IdentifyRequest {
}

export interface IdentifyRequest__Output {
}

// Original file: proto/keeper/v1/control.proto


export interface ApproveAheadResponse {
}

export interface ApproveAheadResponse__Output {
}

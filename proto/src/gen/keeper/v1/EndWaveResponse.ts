// Original file: proto/keeper/v1/changes.proto


export interface EndWaveResponse {
}

export interface EndWaveResponse__Output {
}

// Original file: proto/keeper/v1/calls.proto


export interface LifeHidden {
}

export interface LifeHidden__Output {
}

// Original file: proto/keeper/v1/deploy.proto


export interface AgentAnswerResponse {
}

export interface AgentAnswerResponse__Output {
}

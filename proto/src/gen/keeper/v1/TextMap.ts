// Original file: proto/keeper/v1/agent.proto


export interface TextMap {
  'items'?: ({[key: string]: string});
}

export interface TextMap__Output {
  'items': ({[key: string]: string});
}

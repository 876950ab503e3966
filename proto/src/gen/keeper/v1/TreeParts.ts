// Original file: proto/keeper/v1/admin.proto


export interface TreeParts {
  'hashes'?: (Buffer | Uint8Array | string)[];
}

export interface TreeParts__Output {
  'hashes': (Buffer)[];
}

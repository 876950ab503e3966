// Original file: proto/keeper/v1/admin.proto


export interface SaveSnapshotRequest {
  'needsConfirm'?: (boolean);
}

export interface SaveSnapshotRequest__Output {
  'needsConfirm': (boolean);
}

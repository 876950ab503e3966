// Original file: proto/keeper/v1/deploy.proto

import type { DataFolderView as _keeper_v1_DataFolderView, DataFolderView__Output as _keeper_v1_DataFolderView__Output } from '../../keeper/v1/DataFolderView.js';

export interface DataFoldersResponse {
  'folders'?: (_keeper_v1_DataFolderView)[];
  'next'?: (string);
}

export interface DataFoldersResponse__Output {
  'folders': (_keeper_v1_DataFolderView__Output)[];
  'next': (string);
}

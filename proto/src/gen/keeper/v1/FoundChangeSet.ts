// Original file: proto/keeper/v1/changes.proto

import type { ChangeSetView as _keeper_v1_ChangeSetView, ChangeSetView__Output as _keeper_v1_ChangeSetView__Output } from '../../keeper/v1/ChangeSetView.js';

export interface FoundChangeSet {
  'set'?: (_keeper_v1_ChangeSetView | null);
  'afterUndo'?: (boolean);
  'secretUsers'?: (string)[];
  'afterRevert'?: (boolean);
  'wentBack'?: (_keeper_v1_ChangeSetView | null);
}

export interface FoundChangeSet__Output {
  'set': (_keeper_v1_ChangeSetView__Output | null);
  'afterUndo': (boolean);
  'secretUsers': (string)[];
  'afterRevert': (boolean);
  'wentBack': (_keeper_v1_ChangeSetView__Output | null);
}

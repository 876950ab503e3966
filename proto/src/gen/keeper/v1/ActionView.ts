// Original file: proto/keeper/v1/deploy.proto

import type { ChangeVerdict as _keeper_v1_ChangeVerdict, ChangeVerdict__Output as _keeper_v1_ChangeVerdict__Output } from '../../keeper/v1/ChangeVerdict.js';
import type { PlacementView as _keeper_v1_PlacementView, PlacementView__Output as _keeper_v1_PlacementView__Output } from '../../keeper/v1/PlacementView.js';

export interface ActionView {
  'verdict'?: (_keeper_v1_ChangeVerdict | null);
  'unfinished'?: (_keeper_v1_PlacementView)[];
  'sick'?: (_keeper_v1_PlacementView)[];
}

export interface ActionView__Output {
  'verdict': (_keeper_v1_ChangeVerdict__Output | null);
  'unfinished': (_keeper_v1_PlacementView__Output)[];
  'sick': (_keeper_v1_PlacementView__Output)[];
}

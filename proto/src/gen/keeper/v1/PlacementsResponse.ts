// Original file: proto/keeper/v1/deploy.proto

import type { PlacementView as _keeper_v1_PlacementView, PlacementView__Output as _keeper_v1_PlacementView__Output } from '../../keeper/v1/PlacementView.js';

export interface PlacementsResponse {
  'placements'?: (_keeper_v1_PlacementView)[];
  'next'?: (string);
}

export interface PlacementsResponse__Output {
  'placements': (_keeper_v1_PlacementView__Output)[];
  'next': (string);
}

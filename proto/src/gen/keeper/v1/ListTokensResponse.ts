// Original file: proto/keeper/v1/access.proto

import type { TokenView as _keeper_v1_TokenView, TokenView__Output as _keeper_v1_TokenView__Output } from '../../keeper/v1/TokenView.js';

export interface ListTokensResponse {
  'tokens'?: (_keeper_v1_TokenView)[];
}

export interface ListTokensResponse__Output {
  'tokens': (_keeper_v1_TokenView__Output)[];
}

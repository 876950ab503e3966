// Original file: proto/keeper/v1/problems.proto

import type { ProblemView as _keeper_v1_ProblemView, ProblemView__Output as _keeper_v1_ProblemView__Output } from '../../keeper/v1/ProblemView.js';
import type { Long } from '@grpc/proto-loader';

export interface ProblemList {
  'problems'?: (_keeper_v1_ProblemView)[];
  'readsAll'?: (boolean);
  'undone'?: (number | string | Long)[];
  'undoDenied'?: (number | string | Long)[];
}

export interface ProblemList__Output {
  'problems': (_keeper_v1_ProblemView__Output)[];
  'readsAll': (boolean);
  'undone': (string)[];
  'undoDenied': (string)[];
}

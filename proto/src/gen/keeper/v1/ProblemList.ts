// Original file: proto/keeper/v1/problems.proto

import type { ProblemView as _keeper_v1_ProblemView, ProblemView__Output as _keeper_v1_ProblemView__Output } from '../../keeper/v1/ProblemView.js';

export interface ProblemList {
  'problems'?: (_keeper_v1_ProblemView)[];
}

export interface ProblemList__Output {
  'problems': (_keeper_v1_ProblemView__Output)[];
}

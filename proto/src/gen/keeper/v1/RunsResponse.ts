// Original file: proto/keeper/v1/deploy.proto

import type { JobRun as _keeper_v1_JobRun, JobRun__Output as _keeper_v1_JobRun__Output } from '../../keeper/v1/JobRun.js';

export interface RunsResponse {
  'runs'?: (_keeper_v1_JobRun)[];
  'more'?: (number);
}

export interface RunsResponse__Output {
  'runs': (_keeper_v1_JobRun__Output)[];
  'more': (number);
}

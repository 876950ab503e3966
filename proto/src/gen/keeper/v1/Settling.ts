// Original file: proto/keeper/v1/changes.proto

import type { UnsettledProcess as _keeper_v1_UnsettledProcess, UnsettledProcess__Output as _keeper_v1_UnsettledProcess__Output } from '../../keeper/v1/UnsettledProcess.js';
import type { TroubledProcess as _keeper_v1_TroubledProcess, TroubledProcess__Output as _keeper_v1_TroubledProcess__Output } from '../../keeper/v1/TroubledProcess.js';

export interface Settling {
  'unhealthy'?: (number);
  'deploying'?: (number);
  'unsettled'?: (_keeper_v1_UnsettledProcess)[];
  'skipped'?: (_keeper_v1_UnsettledProcess)[];
  'skippedCount'?: (number);
  'unknownRoles'?: (string)[];
  'unchecked'?: (number);
  'troubled'?: (_keeper_v1_TroubledProcess)[];
  'idleMetrics'?: (string)[];
}

export interface Settling__Output {
  'unhealthy': (number);
  'deploying': (number);
  'unsettled': (_keeper_v1_UnsettledProcess__Output)[];
  'skipped': (_keeper_v1_UnsettledProcess__Output)[];
  'skippedCount': (number);
  'unknownRoles': (string)[];
  'unchecked': (number);
  'troubled': (_keeper_v1_TroubledProcess__Output)[];
  'idleMetrics': (string)[];
}

// Original file: proto/keeper/v1/changes.proto

import type { PathChange as _keeper_v1_PathChange, PathChange__Output as _keeper_v1_PathChange__Output } from '../../keeper/v1/PathChange.js';
import type { Difference as _keeper_v1_Difference, Difference__Output as _keeper_v1_Difference__Output } from '../../keeper/v1/Difference.js';

export interface PlannedOutcome {
  'overlays'?: (string)[];
  'overlaysBefore'?: (string)[];
  'hadValue'?: (boolean);
  'hasValue'?: (boolean);
  'changed'?: (boolean);
  'paths'?: (_keeper_v1_PathChange)[];
  'pathsTotal'?: (number);
  'processes'?: (number);
  'away'?: (number);
  'unknown'?: (number);
  'instances'?: (string)[];
  'diff'?: (_keeper_v1_Difference | null);
}

export interface PlannedOutcome__Output {
  'overlays': (string)[];
  'overlaysBefore': (string)[];
  'hadValue': (boolean);
  'hasValue': (boolean);
  'changed': (boolean);
  'paths': (_keeper_v1_PathChange__Output)[];
  'pathsTotal': (number);
  'processes': (number);
  'away': (number);
  'unknown': (number);
  'instances': (string)[];
  'diff': (_keeper_v1_Difference__Output | null);
}

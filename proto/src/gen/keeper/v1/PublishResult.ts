// Original file: proto/keeper/v1/admin.proto

import type { ConfigDelta as _keeper_v1_ConfigDelta, ConfigDelta__Output as _keeper_v1_ConfigDelta__Output } from '../../keeper/v1/ConfigDelta.js';
import type { Diagnostic as _keeper_v1_Diagnostic, Diagnostic__Output as _keeper_v1_Diagnostic__Output } from '../../keeper/v1/Diagnostic.js';
import type { Status as _keeper_v1_Status, Status__Output as _keeper_v1_Status__Output } from '../../keeper/v1/Status.js';
import type { HeldName as _keeper_v1_HeldName, HeldName__Output as _keeper_v1_HeldName__Output } from '../../keeper/v1/HeldName.js';
import type { ParkedSet as _keeper_v1_ParkedSet, ParkedSet__Output as _keeper_v1_ParkedSet__Output } from '../../keeper/v1/ParkedSet.js';
import type { PlannedRollout as _keeper_v1_PlannedRollout, PlannedRollout__Output as _keeper_v1_PlannedRollout__Output } from '../../keeper/v1/PlannedRollout.js';
import type { ProcessTouches as _keeper_v1_ProcessTouches, ProcessTouches__Output as _keeper_v1_ProcessTouches__Output } from '../../keeper/v1/ProcessTouches.js';
import type { UnseenPublish as _keeper_v1_UnseenPublish, UnseenPublish__Output as _keeper_v1_UnseenPublish__Output } from '../../keeper/v1/UnseenPublish.js';
import type { SecretChange as _keeper_v1_SecretChange, SecretChange__Output as _keeper_v1_SecretChange__Output } from '../../keeper/v1/SecretChange.js';
import type { PlannedWatch as _keeper_v1_PlannedWatch, PlannedWatch__Output as _keeper_v1_PlannedWatch__Output } from '../../keeper/v1/PlannedWatch.js';
import type { Long } from '@grpc/proto-loader';

export interface PublishResult {
  'changed'?: (boolean);
  'revision'?: (number | string | Long);
  'changeSet'?: (string);
  'deltas'?: (_keeper_v1_ConfigDelta)[];
  'diagnostics'?: (_keeper_v1_Diagnostic)[];
  'ok'?: (boolean);
  'status'?: (_keeper_v1_Status | null);
  'held'?: (_keeper_v1_HeldName)[];
  'parked'?: (_keeper_v1_ParkedSet | null);
  'rollouts'?: (_keeper_v1_PlannedRollout)[];
  'touches'?: (_keeper_v1_ProcessTouches | null);
  'unseen'?: (_keeper_v1_UnseenPublish)[];
  'differing'?: (string)[];
  'released'?: (string)[];
  'secret'?: (_keeper_v1_SecretChange | null);
  'leftOut'?: (string)[];
  'waiting'?: (string)[];
  'watch'?: (_keeper_v1_PlannedWatch | null);
}

export interface PublishResult__Output {
  'changed': (boolean);
  'revision': (string);
  'changeSet': (string);
  'deltas': (_keeper_v1_ConfigDelta__Output)[];
  'diagnostics': (_keeper_v1_Diagnostic__Output)[];
  'ok': (boolean);
  'status': (_keeper_v1_Status__Output | null);
  'held': (_keeper_v1_HeldName__Output)[];
  'parked': (_keeper_v1_ParkedSet__Output | null);
  'rollouts': (_keeper_v1_PlannedRollout__Output)[];
  'touches': (_keeper_v1_ProcessTouches__Output | null);
  'unseen': (_keeper_v1_UnseenPublish__Output)[];
  'differing': (string)[];
  'released': (string)[];
  'secret': (_keeper_v1_SecretChange__Output | null);
  'leftOut': (string)[];
  'waiting': (string)[];
  'watch': (_keeper_v1_PlannedWatch__Output | null);
}

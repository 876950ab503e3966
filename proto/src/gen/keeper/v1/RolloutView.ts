// Original file: proto/keeper/v1/rollout.proto

import type { WaitingChangeSet as _keeper_v1_WaitingChangeSet, WaitingChangeSet__Output as _keeper_v1_WaitingChangeSet__Output } from '../../keeper/v1/WaitingChangeSet.js';
import type { TroubledProcess as _keeper_v1_TroubledProcess, TroubledProcess__Output as _keeper_v1_TroubledProcess__Output } from '../../keeper/v1/TroubledProcess.js';
import type { ChangeVerdict as _keeper_v1_ChangeVerdict, ChangeVerdict__Output as _keeper_v1_ChangeVerdict__Output } from '../../keeper/v1/ChangeVerdict.js';
import type { CanaryProfiles as _keeper_v1_CanaryProfiles, CanaryProfiles__Output as _keeper_v1_CanaryProfiles__Output } from '../../keeper/v1/CanaryProfiles.js';
import type { Long } from '@grpc/proto-loader';

export interface RolloutView {
  'role'?: (string);
  'revision'?: (number | string | Long);
  'changeSet'?: (string);
  'author'?: (string);
  'reason'?: (string);
  'wallMs'?: (number | string | Long);
  'state'?: (string);
  'stateBy'?: (string);
  'stateReason'?: (string);
  'stateMs'?: (number | string | Long);
  'step'?: (number);
  'steps'?: (number);
  'have'?: (number);
  'processes'?: (number);
  'goodMs'?: (number);
  'watchMs'?: (number);
  'waitsFor'?: (string);
  'braked'?: (boolean);
  'exits'?: (number);
  'errors'?: (number | string);
  'errorsOfOthers'?: (number | string);
  'silent'?: (number);
  'names'?: (string)[];
  'waiting'?: (_keeper_v1_WaitingChangeSet)[];
  'blockedMs'?: (number);
  'troubled'?: (_keeper_v1_TroubledProcess)[];
  'verdict'?: (_keeper_v1_ChangeVerdict | null);
  'profiles'?: (_keeper_v1_CanaryProfiles | null);
  'undone'?: (string)[];
}

export interface RolloutView__Output {
  'role': (string);
  'revision': (string);
  'changeSet': (string);
  'author': (string);
  'reason': (string);
  'wallMs': (string);
  'state': (string);
  'stateBy': (string);
  'stateReason': (string);
  'stateMs': (string);
  'step': (number);
  'steps': (number);
  'have': (number);
  'processes': (number);
  'goodMs': (number);
  'watchMs': (number);
  'waitsFor': (string);
  'braked': (boolean);
  'exits': (number);
  'errors': (number);
  'errorsOfOthers': (number);
  'silent': (number);
  'names': (string)[];
  'waiting': (_keeper_v1_WaitingChangeSet__Output)[];
  'blockedMs': (number);
  'troubled': (_keeper_v1_TroubledProcess__Output)[];
  'verdict': (_keeper_v1_ChangeVerdict__Output | null);
  'profiles': (_keeper_v1_CanaryProfiles__Output | null);
  'undone': (string)[];
}

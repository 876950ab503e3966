import type * as grpc from '@grpc/grpc-js';
import type { MessageTypeDefinition } from '@grpc/proto-loader';

import type { CanaryProfiles as _keeper_v1_CanaryProfiles, CanaryProfiles__Output as _keeper_v1_CanaryProfiles__Output } from './keeper/v1/CanaryProfiles.js';
import type { ChangeVerdict as _keeper_v1_ChangeVerdict, ChangeVerdict__Output as _keeper_v1_ChangeVerdict__Output } from './keeper/v1/ChangeVerdict.js';
import type { PauseRolloutRequest as _keeper_v1_PauseRolloutRequest, PauseRolloutRequest__Output as _keeper_v1_PauseRolloutRequest__Output } from './keeper/v1/PauseRolloutRequest.js';
import type { PlannedRollout as _keeper_v1_PlannedRollout, PlannedRollout__Output as _keeper_v1_PlannedRollout__Output } from './keeper/v1/PlannedRollout.js';
import type { PlannedStep as _keeper_v1_PlannedStep, PlannedStep__Output as _keeper_v1_PlannedStep__Output } from './keeper/v1/PlannedStep.js';
import type { PlannedWatch as _keeper_v1_PlannedWatch, PlannedWatch__Output as _keeper_v1_PlannedWatch__Output } from './keeper/v1/PlannedWatch.js';
import type { RolloutList as _keeper_v1_RolloutList, RolloutList__Output as _keeper_v1_RolloutList__Output } from './keeper/v1/RolloutList.js';
import type { RolloutView as _keeper_v1_RolloutView, RolloutView__Output as _keeper_v1_RolloutView__Output } from './keeper/v1/RolloutView.js';
import type { RolloutsClient as _keeper_v1_RolloutsClient, RolloutsDefinition as _keeper_v1_RolloutsDefinition } from './keeper/v1/Rollouts.js';
import type { RolloutsRequest as _keeper_v1_RolloutsRequest, RolloutsRequest__Output as _keeper_v1_RolloutsRequest__Output } from './keeper/v1/RolloutsRequest.js';
import type { TroubledProcess as _keeper_v1_TroubledProcess, TroubledProcess__Output as _keeper_v1_TroubledProcess__Output } from './keeper/v1/TroubledProcess.js';
import type { WaitingChangeSet as _keeper_v1_WaitingChangeSet, WaitingChangeSet__Output as _keeper_v1_WaitingChangeSet__Output } from './keeper/v1/WaitingChangeSet.js';
import type { WatchView as _keeper_v1_WatchView, WatchView__Output as _keeper_v1_WatchView__Output } from './keeper/v1/WatchView.js';

type SubtypeConstructor<Constructor extends new (...args: any) => any, Subtype> = {
  new(...args: ConstructorParameters<Constructor>): Subtype;
};

export interface ProtoGrpcType {
  keeper: {
    v1: {
      CanaryProfiles: MessageTypeDefinition<_keeper_v1_CanaryProfiles, _keeper_v1_CanaryProfiles__Output>
      ChangeVerdict: MessageTypeDefinition<_keeper_v1_ChangeVerdict, _keeper_v1_ChangeVerdict__Output>
      PauseRolloutRequest: MessageTypeDefinition<_keeper_v1_PauseRolloutRequest, _keeper_v1_PauseRolloutRequest__Output>
      PlannedRollout: MessageTypeDefinition<_keeper_v1_PlannedRollout, _keeper_v1_PlannedRollout__Output>
      PlannedStep: MessageTypeDefinition<_keeper_v1_PlannedStep, _keeper_v1_PlannedStep__Output>
      PlannedWatch: MessageTypeDefinition<_keeper_v1_PlannedWatch, _keeper_v1_PlannedWatch__Output>
      RolloutList: MessageTypeDefinition<_keeper_v1_RolloutList, _keeper_v1_RolloutList__Output>
      RolloutView: MessageTypeDefinition<_keeper_v1_RolloutView, _keeper_v1_RolloutView__Output>
      Rollouts: SubtypeConstructor<typeof grpc.Client, _keeper_v1_RolloutsClient> & { service: _keeper_v1_RolloutsDefinition }
      RolloutsRequest: MessageTypeDefinition<_keeper_v1_RolloutsRequest, _keeper_v1_RolloutsRequest__Output>
      TroubledProcess: MessageTypeDefinition<_keeper_v1_TroubledProcess, _keeper_v1_TroubledProcess__Output>
      WaitingChangeSet: MessageTypeDefinition<_keeper_v1_WaitingChangeSet, _keeper_v1_WaitingChangeSet__Output>
      WatchView: MessageTypeDefinition<_keeper_v1_WatchView, _keeper_v1_WatchView__Output>
    }
  }
}


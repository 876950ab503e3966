import type * as grpc from '@grpc/grpc-js';
import type { EnumTypeDefinition, MessageTypeDefinition } from '@grpc/proto-loader';

import type { Assignment as _keeper_v1_Assignment, Assignment__Output as _keeper_v1_Assignment__Output } from './keeper/v1/Assignment.js';
import type { ChosenInstance as _keeper_v1_ChosenInstance, ChosenInstance__Output as _keeper_v1_ChosenInstance__Output } from './keeper/v1/ChosenInstance.js';
import type { CommandAnswers as _keeper_v1_CommandAnswers, CommandAnswers__Output as _keeper_v1_CommandAnswers__Output } from './keeper/v1/CommandAnswers.js';
import type { CommandInfo as _keeper_v1_CommandInfo, CommandInfo__Output as _keeper_v1_CommandInfo__Output } from './keeper/v1/CommandInfo.js';
import type { CommandRun as _keeper_v1_CommandRun, CommandRun__Output as _keeper_v1_CommandRun__Output } from './keeper/v1/CommandRun.js';
import type { Discover as _keeper_v1_Discover, Discover__Output as _keeper_v1_Discover__Output } from './keeper/v1/Discover.js';
import type { EventFilter as _keeper_v1_EventFilter, EventFilter__Output as _keeper_v1_EventFilter__Output } from './keeper/v1/EventFilter.js';
import type { EventProblem as _keeper_v1_EventProblem, EventProblem__Output as _keeper_v1_EventProblem__Output } from './keeper/v1/EventProblem.js';
import type { HandlerEvent as _keeper_v1_HandlerEvent, HandlerEvent__Output as _keeper_v1_HandlerEvent__Output } from './keeper/v1/HandlerEvent.js';
import type { HandlerFence as _keeper_v1_HandlerFence, HandlerFence__Output as _keeper_v1_HandlerFence__Output } from './keeper/v1/HandlerFence.js';
import type { HandlerTask as _keeper_v1_HandlerTask, HandlerTask__Output as _keeper_v1_HandlerTask__Output } from './keeper/v1/HandlerTask.js';
import type { HandlersDone as _keeper_v1_HandlersDone, HandlersDone__Output as _keeper_v1_HandlersDone__Output } from './keeper/v1/HandlersDone.js';
import type { HandlersServe as _keeper_v1_HandlersServe, HandlersServe__Output as _keeper_v1_HandlersServe__Output } from './keeper/v1/HandlersServe.js';
import type { HandlersWork as _keeper_v1_HandlersWork, HandlersWork__Output as _keeper_v1_HandlersWork__Output } from './keeper/v1/HandlersWork.js';
import type { HeldSlot as _keeper_v1_HeldSlot, HeldSlot__Output as _keeper_v1_HeldSlot__Output } from './keeper/v1/HeldSlot.js';
import type { InstanceAnswer as _keeper_v1_InstanceAnswer, InstanceAnswer__Output as _keeper_v1_InstanceAnswer__Output } from './keeper/v1/InstanceAnswer.js';
import type { KeptProfileRequest as _keeper_v1_KeptProfileRequest, KeptProfileRequest__Output as _keeper_v1_KeptProfileRequest__Output } from './keeper/v1/KeptProfileRequest.js';
import type { KeptProfileResponse as _keeper_v1_KeptProfileResponse, KeptProfileResponse__Output as _keeper_v1_KeptProfileResponse__Output } from './keeper/v1/KeptProfileResponse.js';
import type { KeptProfileView as _keeper_v1_KeptProfileView, KeptProfileView__Output as _keeper_v1_KeptProfileView__Output } from './keeper/v1/KeptProfileView.js';
import type { KeptProfilesRequest as _keeper_v1_KeptProfilesRequest, KeptProfilesRequest__Output as _keeper_v1_KeptProfilesRequest__Output } from './keeper/v1/KeptProfilesRequest.js';
import type { KeptProfilesResponse as _keeper_v1_KeptProfilesResponse, KeptProfilesResponse__Output as _keeper_v1_KeptProfilesResponse__Output } from './keeper/v1/KeptProfilesResponse.js';
import type { LabelMatcher as _keeper_v1_LabelMatcher, LabelMatcher__Output as _keeper_v1_LabelMatcher__Output } from './keeper/v1/LabelMatcher.js';
import type { Life as _keeper_v1_Life, Life__Output as _keeper_v1_Life__Output } from './keeper/v1/Life.js';
import type { LifeHidden as _keeper_v1_LifeHidden, LifeHidden__Output as _keeper_v1_LifeHidden__Output } from './keeper/v1/LifeHidden.js';
import type { LockAcquire as _keeper_v1_LockAcquire, LockAcquire__Output as _keeper_v1_LockAcquire__Output } from './keeper/v1/LockAcquire.js';
import type { LockGrant as _keeper_v1_LockGrant, LockGrant__Output as _keeper_v1_LockGrant__Output } from './keeper/v1/LockGrant.js';
import type { LockRelease as _keeper_v1_LockRelease, LockRelease__Output as _keeper_v1_LockRelease__Output } from './keeper/v1/LockRelease.js';
import type { MergeProfilesRequest as _keeper_v1_MergeProfilesRequest, MergeProfilesRequest__Output as _keeper_v1_MergeProfilesRequest__Output } from './keeper/v1/MergeProfilesRequest.js';
import type { MergeProfilesResponse as _keeper_v1_MergeProfilesResponse, MergeProfilesResponse__Output as _keeper_v1_MergeProfilesResponse__Output } from './keeper/v1/MergeProfilesResponse.js';
import type { MetricSelector as _keeper_v1_MetricSelector, MetricSelector__Output as _keeper_v1_MetricSelector__Output } from './keeper/v1/MetricSelector.js';
import type { Omission as _keeper_v1_Omission, Omission__Output as _keeper_v1_Omission__Output } from './keeper/v1/Omission.js';
import type { Peer as _keeper_v1_Peer, Peer__Output as _keeper_v1_Peer__Output } from './keeper/v1/Peer.js';
import type { Presence as _keeper_v1_Presence, Presence__Output as _keeper_v1_Presence__Output } from './keeper/v1/Presence.js';
import type { ProcessProfile as _keeper_v1_ProcessProfile, ProcessProfile__Output as _keeper_v1_ProcessProfile__Output } from './keeper/v1/ProcessProfile.js';
import type { ProcessUsage as _keeper_v1_ProcessUsage, ProcessUsage__Output as _keeper_v1_ProcessUsage__Output } from './keeper/v1/ProcessUsage.js';
import type { ProfileOrder as _keeper_v1_ProfileOrder, ProfileOrder__Output as _keeper_v1_ProfileOrder__Output } from './keeper/v1/ProfileOrder.js';
import type { ProfilePart as _keeper_v1_ProfilePart, ProfilePart__Output as _keeper_v1_ProfilePart__Output } from './keeper/v1/ProfilePart.js';
import type { ProfileRequest as _keeper_v1_ProfileRequest, ProfileRequest__Output as _keeper_v1_ProfileRequest__Output } from './keeper/v1/ProfileRequest.js';
import type { ProfileResponse as _keeper_v1_ProfileResponse, ProfileResponse__Output as _keeper_v1_ProfileResponse__Output } from './keeper/v1/ProfileResponse.js';
import type { ProfilingOff as _keeper_v1_ProfilingOff, ProfilingOff__Output as _keeper_v1_ProfilingOff__Output } from './keeper/v1/ProfilingOff.js';
import type { RevisionUsage as _keeper_v1_RevisionUsage, RevisionUsage__Output as _keeper_v1_RevisionUsage__Output } from './keeper/v1/RevisionUsage.js';
import type { RevisionsRequest as _keeper_v1_RevisionsRequest, RevisionsRequest__Output as _keeper_v1_RevisionsRequest__Output } from './keeper/v1/RevisionsRequest.js';
import type { RevisionsResponse as _keeper_v1_RevisionsResponse, RevisionsResponse__Output as _keeper_v1_RevisionsResponse__Output } from './keeper/v1/RevisionsResponse.js';
import type { Schedule as _keeper_v1_Schedule, Schedule__Output as _keeper_v1_Schedule__Output } from './keeper/v1/Schedule.js';
import type { SeriesConfig as _keeper_v1_SeriesConfig, SeriesConfig__Output as _keeper_v1_SeriesConfig__Output } from './keeper/v1/SeriesConfig.js';
import type { SeriesLoss as _keeper_v1_SeriesLoss, SeriesLoss__Output as _keeper_v1_SeriesLoss__Output } from './keeper/v1/SeriesLoss.js';
import type { SeriesPoint as _keeper_v1_SeriesPoint, SeriesPoint__Output as _keeper_v1_SeriesPoint__Output } from './keeper/v1/SeriesPoint.js';
import type { SeriesRequest as _keeper_v1_SeriesRequest, SeriesRequest__Output as _keeper_v1_SeriesRequest__Output } from './keeper/v1/SeriesRequest.js';
import type { SeriesResponse as _keeper_v1_SeriesResponse, SeriesResponse__Output as _keeper_v1_SeriesResponse__Output } from './keeper/v1/SeriesResponse.js';
import type { SetProfilingRequest as _keeper_v1_SetProfilingRequest, SetProfilingRequest__Output as _keeper_v1_SetProfilingRequest__Output } from './keeper/v1/SetProfilingRequest.js';
import type { SetProfilingResponse as _keeper_v1_SetProfilingResponse, SetProfilingResponse__Output as _keeper_v1_SetProfilingResponse__Output } from './keeper/v1/SetProfilingResponse.js';
import type { StrategyAnswer as _keeper_v1_StrategyAnswer, StrategyAnswer__Output as _keeper_v1_StrategyAnswer__Output } from './keeper/v1/StrategyAnswer.js';
import type { StrategyAsk as _keeper_v1_StrategyAsk, StrategyAsk__Output as _keeper_v1_StrategyAsk__Output } from './keeper/v1/StrategyAsk.js';
import type { StrategyChoice as _keeper_v1_StrategyChoice, StrategyChoice__Output as _keeper_v1_StrategyChoice__Output } from './keeper/v1/StrategyChoice.js';
import type { StrategyQuestion as _keeper_v1_StrategyQuestion, StrategyQuestion__Output as _keeper_v1_StrategyQuestion__Output } from './keeper/v1/StrategyQuestion.js';
import type { TelemetryClient as _keeper_v1_TelemetryClient, TelemetryDefinition as _keeper_v1_TelemetryDefinition } from './keeper/v1/Telemetry.js';
import type { UsageRequest as _keeper_v1_UsageRequest, UsageRequest__Output as _keeper_v1_UsageRequest__Output } from './keeper/v1/UsageRequest.js';
import type { UsageResponse as _keeper_v1_UsageResponse, UsageResponse__Output as _keeper_v1_UsageResponse__Output } from './keeper/v1/UsageResponse.js';

type SubtypeConstructor<Constructor extends new (...args: any) => any, Subtype> = {
  new(...args: ConstructorParameters<Constructor>): Subtype;
};

export interface ProtoGrpcType {
  keeper: {
    v1: {
      AnswerState: EnumTypeDefinition
      Assignment: MessageTypeDefinition<_keeper_v1_Assignment, _keeper_v1_Assignment__Output>
      ChosenInstance: MessageTypeDefinition<_keeper_v1_ChosenInstance, _keeper_v1_ChosenInstance__Output>
      CommandAnswers: MessageTypeDefinition<_keeper_v1_CommandAnswers, _keeper_v1_CommandAnswers__Output>
      CommandInfo: MessageTypeDefinition<_keeper_v1_CommandInfo, _keeper_v1_CommandInfo__Output>
      CommandRun: MessageTypeDefinition<_keeper_v1_CommandRun, _keeper_v1_CommandRun__Output>
      Discover: MessageTypeDefinition<_keeper_v1_Discover, _keeper_v1_Discover__Output>
      EventFilter: MessageTypeDefinition<_keeper_v1_EventFilter, _keeper_v1_EventFilter__Output>
      EventProblem: MessageTypeDefinition<_keeper_v1_EventProblem, _keeper_v1_EventProblem__Output>
      HandlerEvent: MessageTypeDefinition<_keeper_v1_HandlerEvent, _keeper_v1_HandlerEvent__Output>
      HandlerFence: MessageTypeDefinition<_keeper_v1_HandlerFence, _keeper_v1_HandlerFence__Output>
      HandlerTask: MessageTypeDefinition<_keeper_v1_HandlerTask, _keeper_v1_HandlerTask__Output>
      HandlersDone: MessageTypeDefinition<_keeper_v1_HandlersDone, _keeper_v1_HandlersDone__Output>
      HandlersServe: MessageTypeDefinition<_keeper_v1_HandlersServe, _keeper_v1_HandlersServe__Output>
      HandlersWork: MessageTypeDefinition<_keeper_v1_HandlersWork, _keeper_v1_HandlersWork__Output>
      HeldSlot: MessageTypeDefinition<_keeper_v1_HeldSlot, _keeper_v1_HeldSlot__Output>
      InstanceAnswer: MessageTypeDefinition<_keeper_v1_InstanceAnswer, _keeper_v1_InstanceAnswer__Output>
      KeptProfileRequest: MessageTypeDefinition<_keeper_v1_KeptProfileRequest, _keeper_v1_KeptProfileRequest__Output>
      KeptProfileResponse: MessageTypeDefinition<_keeper_v1_KeptProfileResponse, _keeper_v1_KeptProfileResponse__Output>
      KeptProfileView: MessageTypeDefinition<_keeper_v1_KeptProfileView, _keeper_v1_KeptProfileView__Output>
      KeptProfilesRequest: MessageTypeDefinition<_keeper_v1_KeptProfilesRequest, _keeper_v1_KeptProfilesRequest__Output>
      KeptProfilesResponse: MessageTypeDefinition<_keeper_v1_KeptProfilesResponse, _keeper_v1_KeptProfilesResponse__Output>
      LabelMatcher: MessageTypeDefinition<_keeper_v1_LabelMatcher, _keeper_v1_LabelMatcher__Output>
      Life: MessageTypeDefinition<_keeper_v1_Life, _keeper_v1_Life__Output>
      LifeHidden: MessageTypeDefinition<_keeper_v1_LifeHidden, _keeper_v1_LifeHidden__Output>
      LifeState: EnumTypeDefinition
      LockAcquire: MessageTypeDefinition<_keeper_v1_LockAcquire, _keeper_v1_LockAcquire__Output>
      LockGrant: MessageTypeDefinition<_keeper_v1_LockGrant, _keeper_v1_LockGrant__Output>
      LockRelease: MessageTypeDefinition<_keeper_v1_LockRelease, _keeper_v1_LockRelease__Output>
      MergeProfilesRequest: MessageTypeDefinition<_keeper_v1_MergeProfilesRequest, _keeper_v1_MergeProfilesRequest__Output>
      MergeProfilesResponse: MessageTypeDefinition<_keeper_v1_MergeProfilesResponse, _keeper_v1_MergeProfilesResponse__Output>
      MetricSelector: MessageTypeDefinition<_keeper_v1_MetricSelector, _keeper_v1_MetricSelector__Output>
      Omission: MessageTypeDefinition<_keeper_v1_Omission, _keeper_v1_Omission__Output>
      Peer: MessageTypeDefinition<_keeper_v1_Peer, _keeper_v1_Peer__Output>
      Presence: MessageTypeDefinition<_keeper_v1_Presence, _keeper_v1_Presence__Output>
      ProcessProfile: MessageTypeDefinition<_keeper_v1_ProcessProfile, _keeper_v1_ProcessProfile__Output>
      ProcessUsage: MessageTypeDefinition<_keeper_v1_ProcessUsage, _keeper_v1_ProcessUsage__Output>
      ProfileKind: EnumTypeDefinition
      ProfileOrder: MessageTypeDefinition<_keeper_v1_ProfileOrder, _keeper_v1_ProfileOrder__Output>
      ProfilePart: MessageTypeDefinition<_keeper_v1_ProfilePart, _keeper_v1_ProfilePart__Output>
      ProfileRequest: MessageTypeDefinition<_keeper_v1_ProfileRequest, _keeper_v1_ProfileRequest__Output>
      ProfileResponse: MessageTypeDefinition<_keeper_v1_ProfileResponse, _keeper_v1_ProfileResponse__Output>
      ProfilingOff: MessageTypeDefinition<_keeper_v1_ProfilingOff, _keeper_v1_ProfilingOff__Output>
      RevisionUsage: MessageTypeDefinition<_keeper_v1_RevisionUsage, _keeper_v1_RevisionUsage__Output>
      RevisionsRequest: MessageTypeDefinition<_keeper_v1_RevisionsRequest, _keeper_v1_RevisionsRequest__Output>
      RevisionsResponse: MessageTypeDefinition<_keeper_v1_RevisionsResponse, _keeper_v1_RevisionsResponse__Output>
      Schedule: MessageTypeDefinition<_keeper_v1_Schedule, _keeper_v1_Schedule__Output>
      SeriesConfig: MessageTypeDefinition<_keeper_v1_SeriesConfig, _keeper_v1_SeriesConfig__Output>
      SeriesLoss: MessageTypeDefinition<_keeper_v1_SeriesLoss, _keeper_v1_SeriesLoss__Output>
      SeriesPoint: MessageTypeDefinition<_keeper_v1_SeriesPoint, _keeper_v1_SeriesPoint__Output>
      SeriesRequest: MessageTypeDefinition<_keeper_v1_SeriesRequest, _keeper_v1_SeriesRequest__Output>
      SeriesResponse: MessageTypeDefinition<_keeper_v1_SeriesResponse, _keeper_v1_SeriesResponse__Output>
      SetProfilingRequest: MessageTypeDefinition<_keeper_v1_SetProfilingRequest, _keeper_v1_SetProfilingRequest__Output>
      SetProfilingResponse: MessageTypeDefinition<_keeper_v1_SetProfilingResponse, _keeper_v1_SetProfilingResponse__Output>
      StrategyAnswer: MessageTypeDefinition<_keeper_v1_StrategyAnswer, _keeper_v1_StrategyAnswer__Output>
      StrategyAsk: MessageTypeDefinition<_keeper_v1_StrategyAsk, _keeper_v1_StrategyAsk__Output>
      StrategyChoice: MessageTypeDefinition<_keeper_v1_StrategyChoice, _keeper_v1_StrategyChoice__Output>
      StrategyQuestion: MessageTypeDefinition<_keeper_v1_StrategyQuestion, _keeper_v1_StrategyQuestion__Output>
      Telemetry: SubtypeConstructor<typeof grpc.Client, _keeper_v1_TelemetryClient> & { service: _keeper_v1_TelemetryDefinition }
      UsageRequest: MessageTypeDefinition<_keeper_v1_UsageRequest, _keeper_v1_UsageRequest__Output>
      UsageResponse: MessageTypeDefinition<_keeper_v1_UsageResponse, _keeper_v1_UsageResponse__Output>
    }
  }
}


import type * as grpc from '@grpc/grpc-js';
import type { MessageTypeDefinition } from '@grpc/proto-loader';

import type { KeptProfileRequest as _keeper_v1_KeptProfileRequest, KeptProfileRequest__Output as _keeper_v1_KeptProfileRequest__Output } from './keeper/v1/KeptProfileRequest.js';
import type { KeptProfileResponse as _keeper_v1_KeptProfileResponse, KeptProfileResponse__Output as _keeper_v1_KeptProfileResponse__Output } from './keeper/v1/KeptProfileResponse.js';
import type { KeptProfileView as _keeper_v1_KeptProfileView, KeptProfileView__Output as _keeper_v1_KeptProfileView__Output } from './keeper/v1/KeptProfileView.js';
import type { KeptProfilesRequest as _keeper_v1_KeptProfilesRequest, KeptProfilesRequest__Output as _keeper_v1_KeptProfilesRequest__Output } from './keeper/v1/KeptProfilesRequest.js';
import type { KeptProfilesResponse as _keeper_v1_KeptProfilesResponse, KeptProfilesResponse__Output as _keeper_v1_KeptProfilesResponse__Output } from './keeper/v1/KeptProfilesResponse.js';
import type { ProcessProfile as _keeper_v1_ProcessProfile, ProcessProfile__Output as _keeper_v1_ProcessProfile__Output } from './keeper/v1/ProcessProfile.js';
import type { ProcessUsage as _keeper_v1_ProcessUsage, ProcessUsage__Output as _keeper_v1_ProcessUsage__Output } from './keeper/v1/ProcessUsage.js';
import type { ProfileRequest as _keeper_v1_ProfileRequest, ProfileRequest__Output as _keeper_v1_ProfileRequest__Output } from './keeper/v1/ProfileRequest.js';
import type { ProfileResponse as _keeper_v1_ProfileResponse, ProfileResponse__Output as _keeper_v1_ProfileResponse__Output } from './keeper/v1/ProfileResponse.js';
import type { ProfilingOff as _keeper_v1_ProfilingOff, ProfilingOff__Output as _keeper_v1_ProfilingOff__Output } from './keeper/v1/ProfilingOff.js';
import type { RevisionUsage as _keeper_v1_RevisionUsage, RevisionUsage__Output as _keeper_v1_RevisionUsage__Output } from './keeper/v1/RevisionUsage.js';
import type { RevisionsRequest as _keeper_v1_RevisionsRequest, RevisionsRequest__Output as _keeper_v1_RevisionsRequest__Output } from './keeper/v1/RevisionsRequest.js';
import type { RevisionsResponse as _keeper_v1_RevisionsResponse, RevisionsResponse__Output as _keeper_v1_RevisionsResponse__Output } from './keeper/v1/RevisionsResponse.js';
import type { SeriesPoint as _keeper_v1_SeriesPoint, SeriesPoint__Output as _keeper_v1_SeriesPoint__Output } from './keeper/v1/SeriesPoint.js';
import type { SeriesRequest as _keeper_v1_SeriesRequest, SeriesRequest__Output as _keeper_v1_SeriesRequest__Output } from './keeper/v1/SeriesRequest.js';
import type { SeriesResponse as _keeper_v1_SeriesResponse, SeriesResponse__Output as _keeper_v1_SeriesResponse__Output } from './keeper/v1/SeriesResponse.js';
import type { SetProfilingRequest as _keeper_v1_SetProfilingRequest, SetProfilingRequest__Output as _keeper_v1_SetProfilingRequest__Output } from './keeper/v1/SetProfilingRequest.js';
import type { SetProfilingResponse as _keeper_v1_SetProfilingResponse, SetProfilingResponse__Output as _keeper_v1_SetProfilingResponse__Output } from './keeper/v1/SetProfilingResponse.js';
import type { TelemetryClient as _keeper_v1_TelemetryClient, TelemetryDefinition as _keeper_v1_TelemetryDefinition } from './keeper/v1/Telemetry.js';
import type { UsageRequest as _keeper_v1_UsageRequest, UsageRequest__Output as _keeper_v1_UsageRequest__Output } from './keeper/v1/UsageRequest.js';
import type { UsageResponse as _keeper_v1_UsageResponse, UsageResponse__Output as _keeper_v1_UsageResponse__Output } from './keeper/v1/UsageResponse.js';

type SubtypeConstructor<Constructor extends new (...args: any) => any, Subtype> = {
  new(...args: ConstructorParameters<Constructor>): Subtype;
};

export interface ProtoGrpcType {
  keeper: {
    v1: {
      KeptProfileRequest: MessageTypeDefinition<_keeper_v1_KeptProfileRequest, _keeper_v1_KeptProfileRequest__Output>
      KeptProfileResponse: MessageTypeDefinition<_keeper_v1_KeptProfileResponse, _keeper_v1_KeptProfileResponse__Output>
      KeptProfileView: MessageTypeDefinition<_keeper_v1_KeptProfileView, _keeper_v1_KeptProfileView__Output>
      KeptProfilesRequest: MessageTypeDefinition<_keeper_v1_KeptProfilesRequest, _keeper_v1_KeptProfilesRequest__Output>
      KeptProfilesResponse: MessageTypeDefinition<_keeper_v1_KeptProfilesResponse, _keeper_v1_KeptProfilesResponse__Output>
      ProcessProfile: MessageTypeDefinition<_keeper_v1_ProcessProfile, _keeper_v1_ProcessProfile__Output>
      ProcessUsage: MessageTypeDefinition<_keeper_v1_ProcessUsage, _keeper_v1_ProcessUsage__Output>
      ProfileRequest: MessageTypeDefinition<_keeper_v1_ProfileRequest, _keeper_v1_ProfileRequest__Output>
      ProfileResponse: MessageTypeDefinition<_keeper_v1_ProfileResponse, _keeper_v1_ProfileResponse__Output>
      ProfilingOff: MessageTypeDefinition<_keeper_v1_ProfilingOff, _keeper_v1_ProfilingOff__Output>
      RevisionUsage: MessageTypeDefinition<_keeper_v1_RevisionUsage, _keeper_v1_RevisionUsage__Output>
      RevisionsRequest: MessageTypeDefinition<_keeper_v1_RevisionsRequest, _keeper_v1_RevisionsRequest__Output>
      RevisionsResponse: MessageTypeDefinition<_keeper_v1_RevisionsResponse, _keeper_v1_RevisionsResponse__Output>
      SeriesPoint: MessageTypeDefinition<_keeper_v1_SeriesPoint, _keeper_v1_SeriesPoint__Output>
      SeriesRequest: MessageTypeDefinition<_keeper_v1_SeriesRequest, _keeper_v1_SeriesRequest__Output>
      SeriesResponse: MessageTypeDefinition<_keeper_v1_SeriesResponse, _keeper_v1_SeriesResponse__Output>
      SetProfilingRequest: MessageTypeDefinition<_keeper_v1_SetProfilingRequest, _keeper_v1_SetProfilingRequest__Output>
      SetProfilingResponse: MessageTypeDefinition<_keeper_v1_SetProfilingResponse, _keeper_v1_SetProfilingResponse__Output>
      Telemetry: SubtypeConstructor<typeof grpc.Client, _keeper_v1_TelemetryClient> & { service: _keeper_v1_TelemetryDefinition }
      UsageRequest: MessageTypeDefinition<_keeper_v1_UsageRequest, _keeper_v1_UsageRequest__Output>
      UsageResponse: MessageTypeDefinition<_keeper_v1_UsageResponse, _keeper_v1_UsageResponse__Output>
    }
  }
}


// Original file: proto/keeper/v1/telemetry.proto

import type * as grpc from '@grpc/grpc-js'
import type { MethodDefinition } from '@grpc/proto-loader'
import type { KeptProfileRequest as _keeper_v1_KeptProfileRequest, KeptProfileRequest__Output as _keeper_v1_KeptProfileRequest__Output } from '../../keeper/v1/KeptProfileRequest.js';
import type { KeptProfileResponse as _keeper_v1_KeptProfileResponse, KeptProfileResponse__Output as _keeper_v1_KeptProfileResponse__Output } from '../../keeper/v1/KeptProfileResponse.js';
import type { KeptProfilesRequest as _keeper_v1_KeptProfilesRequest, KeptProfilesRequest__Output as _keeper_v1_KeptProfilesRequest__Output } from '../../keeper/v1/KeptProfilesRequest.js';
import type { KeptProfilesResponse as _keeper_v1_KeptProfilesResponse, KeptProfilesResponse__Output as _keeper_v1_KeptProfilesResponse__Output } from '../../keeper/v1/KeptProfilesResponse.js';
import type { MergeProfilesRequest as _keeper_v1_MergeProfilesRequest, MergeProfilesRequest__Output as _keeper_v1_MergeProfilesRequest__Output } from '../../keeper/v1/MergeProfilesRequest.js';
import type { MergeProfilesResponse as _keeper_v1_MergeProfilesResponse, MergeProfilesResponse__Output as _keeper_v1_MergeProfilesResponse__Output } from '../../keeper/v1/MergeProfilesResponse.js';
import type { ProfileRequest as _keeper_v1_ProfileRequest, ProfileRequest__Output as _keeper_v1_ProfileRequest__Output } from '../../keeper/v1/ProfileRequest.js';
import type { ProfileResponse as _keeper_v1_ProfileResponse, ProfileResponse__Output as _keeper_v1_ProfileResponse__Output } from '../../keeper/v1/ProfileResponse.js';
import type { RevisionsRequest as _keeper_v1_RevisionsRequest, RevisionsRequest__Output as _keeper_v1_RevisionsRequest__Output } from '../../keeper/v1/RevisionsRequest.js';
import type { RevisionsResponse as _keeper_v1_RevisionsResponse, RevisionsResponse__Output as _keeper_v1_RevisionsResponse__Output } from '../../keeper/v1/RevisionsResponse.js';
import type { SeriesRequest as _keeper_v1_SeriesRequest, SeriesRequest__Output as _keeper_v1_SeriesRequest__Output } from '../../keeper/v1/SeriesRequest.js';
import type { SeriesResponse as _keeper_v1_SeriesResponse, SeriesResponse__Output as _keeper_v1_SeriesResponse__Output } from '../../keeper/v1/SeriesResponse.js';
import type { SetProfilingRequest as _keeper_v1_SetProfilingRequest, SetProfilingRequest__Output as _keeper_v1_SetProfilingRequest__Output } from '../../keeper/v1/SetProfilingRequest.js';
import type { SetProfilingResponse as _keeper_v1_SetProfilingResponse, SetProfilingResponse__Output as _keeper_v1_SetProfilingResponse__Output } from '../../keeper/v1/SetProfilingResponse.js';
import type { UsageRequest as _keeper_v1_UsageRequest, UsageRequest__Output as _keeper_v1_UsageRequest__Output } from '../../keeper/v1/UsageRequest.js';
import type { UsageResponse as _keeper_v1_UsageResponse, UsageResponse__Output as _keeper_v1_UsageResponse__Output } from '../../keeper/v1/UsageResponse.js';

export interface TelemetryClient extends grpc.Client {
  KeptProfile(argument: _keeper_v1_KeptProfileRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_KeptProfileResponse__Output>): grpc.ClientUnaryCall;
  KeptProfile(argument: _keeper_v1_KeptProfileRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_KeptProfileResponse__Output>): grpc.ClientUnaryCall;
  KeptProfile(argument: _keeper_v1_KeptProfileRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_KeptProfileResponse__Output>): grpc.ClientUnaryCall;
  KeptProfile(argument: _keeper_v1_KeptProfileRequest, callback: grpc.requestCallback<_keeper_v1_KeptProfileResponse__Output>): grpc.ClientUnaryCall;
  keptProfile(argument: _keeper_v1_KeptProfileRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_KeptProfileResponse__Output>): grpc.ClientUnaryCall;
  keptProfile(argument: _keeper_v1_KeptProfileRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_KeptProfileResponse__Output>): grpc.ClientUnaryCall;
  keptProfile(argument: _keeper_v1_KeptProfileRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_KeptProfileResponse__Output>): grpc.ClientUnaryCall;
  keptProfile(argument: _keeper_v1_KeptProfileRequest, callback: grpc.requestCallback<_keeper_v1_KeptProfileResponse__Output>): grpc.ClientUnaryCall;
  
  KeptProfiles(argument: _keeper_v1_KeptProfilesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_KeptProfilesResponse__Output>): grpc.ClientUnaryCall;
  KeptProfiles(argument: _keeper_v1_KeptProfilesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_KeptProfilesResponse__Output>): grpc.ClientUnaryCall;
  KeptProfiles(argument: _keeper_v1_KeptProfilesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_KeptProfilesResponse__Output>): grpc.ClientUnaryCall;
  KeptProfiles(argument: _keeper_v1_KeptProfilesRequest, callback: grpc.requestCallback<_keeper_v1_KeptProfilesResponse__Output>): grpc.ClientUnaryCall;
  keptProfiles(argument: _keeper_v1_KeptProfilesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_KeptProfilesResponse__Output>): grpc.ClientUnaryCall;
  keptProfiles(argument: _keeper_v1_KeptProfilesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_KeptProfilesResponse__Output>): grpc.ClientUnaryCall;
  keptProfiles(argument: _keeper_v1_KeptProfilesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_KeptProfilesResponse__Output>): grpc.ClientUnaryCall;
  keptProfiles(argument: _keeper_v1_KeptProfilesRequest, callback: grpc.requestCallback<_keeper_v1_KeptProfilesResponse__Output>): grpc.ClientUnaryCall;
  
  MergeProfiles(argument: _keeper_v1_MergeProfilesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_MergeProfilesResponse__Output>): grpc.ClientUnaryCall;
  MergeProfiles(argument: _keeper_v1_MergeProfilesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_MergeProfilesResponse__Output>): grpc.ClientUnaryCall;
  MergeProfiles(argument: _keeper_v1_MergeProfilesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_MergeProfilesResponse__Output>): grpc.ClientUnaryCall;
  MergeProfiles(argument: _keeper_v1_MergeProfilesRequest, callback: grpc.requestCallback<_keeper_v1_MergeProfilesResponse__Output>): grpc.ClientUnaryCall;
  mergeProfiles(argument: _keeper_v1_MergeProfilesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_MergeProfilesResponse__Output>): grpc.ClientUnaryCall;
  mergeProfiles(argument: _keeper_v1_MergeProfilesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_MergeProfilesResponse__Output>): grpc.ClientUnaryCall;
  mergeProfiles(argument: _keeper_v1_MergeProfilesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_MergeProfilesResponse__Output>): grpc.ClientUnaryCall;
  mergeProfiles(argument: _keeper_v1_MergeProfilesRequest, callback: grpc.requestCallback<_keeper_v1_MergeProfilesResponse__Output>): grpc.ClientUnaryCall;
  
  Profile(argument: _keeper_v1_ProfileRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_ProfileResponse__Output>;
  Profile(argument: _keeper_v1_ProfileRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_ProfileResponse__Output>;
  profile(argument: _keeper_v1_ProfileRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_ProfileResponse__Output>;
  profile(argument: _keeper_v1_ProfileRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_keeper_v1_ProfileResponse__Output>;
  
  Revisions(argument: _keeper_v1_RevisionsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RevisionsResponse__Output>): grpc.ClientUnaryCall;
  Revisions(argument: _keeper_v1_RevisionsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_RevisionsResponse__Output>): grpc.ClientUnaryCall;
  Revisions(argument: _keeper_v1_RevisionsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RevisionsResponse__Output>): grpc.ClientUnaryCall;
  Revisions(argument: _keeper_v1_RevisionsRequest, callback: grpc.requestCallback<_keeper_v1_RevisionsResponse__Output>): grpc.ClientUnaryCall;
  revisions(argument: _keeper_v1_RevisionsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RevisionsResponse__Output>): grpc.ClientUnaryCall;
  revisions(argument: _keeper_v1_RevisionsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_RevisionsResponse__Output>): grpc.ClientUnaryCall;
  revisions(argument: _keeper_v1_RevisionsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_RevisionsResponse__Output>): grpc.ClientUnaryCall;
  revisions(argument: _keeper_v1_RevisionsRequest, callback: grpc.requestCallback<_keeper_v1_RevisionsResponse__Output>): grpc.ClientUnaryCall;
  
  Series(argument: _keeper_v1_SeriesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_SeriesResponse__Output>): grpc.ClientUnaryCall;
  Series(argument: _keeper_v1_SeriesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_SeriesResponse__Output>): grpc.ClientUnaryCall;
  Series(argument: _keeper_v1_SeriesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_SeriesResponse__Output>): grpc.ClientUnaryCall;
  Series(argument: _keeper_v1_SeriesRequest, callback: grpc.requestCallback<_keeper_v1_SeriesResponse__Output>): grpc.ClientUnaryCall;
  series(argument: _keeper_v1_SeriesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_SeriesResponse__Output>): grpc.ClientUnaryCall;
  series(argument: _keeper_v1_SeriesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_SeriesResponse__Output>): grpc.ClientUnaryCall;
  series(argument: _keeper_v1_SeriesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_SeriesResponse__Output>): grpc.ClientUnaryCall;
  series(argument: _keeper_v1_SeriesRequest, callback: grpc.requestCallback<_keeper_v1_SeriesResponse__Output>): grpc.ClientUnaryCall;
  
  SetProfiling(argument: _keeper_v1_SetProfilingRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_SetProfilingResponse__Output>): grpc.ClientUnaryCall;
  SetProfiling(argument: _keeper_v1_SetProfilingRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_SetProfilingResponse__Output>): grpc.ClientUnaryCall;
  SetProfiling(argument: _keeper_v1_SetProfilingRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_SetProfilingResponse__Output>): grpc.ClientUnaryCall;
  SetProfiling(argument: _keeper_v1_SetProfilingRequest, callback: grpc.requestCallback<_keeper_v1_SetProfilingResponse__Output>): grpc.ClientUnaryCall;
  setProfiling(argument: _keeper_v1_SetProfilingRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_SetProfilingResponse__Output>): grpc.ClientUnaryCall;
  setProfiling(argument: _keeper_v1_SetProfilingRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_SetProfilingResponse__Output>): grpc.ClientUnaryCall;
  setProfiling(argument: _keeper_v1_SetProfilingRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_SetProfilingResponse__Output>): grpc.ClientUnaryCall;
  setProfiling(argument: _keeper_v1_SetProfilingRequest, callback: grpc.requestCallback<_keeper_v1_SetProfilingResponse__Output>): grpc.ClientUnaryCall;
  
  Usage(argument: _keeper_v1_UsageRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_UsageResponse__Output>): grpc.ClientUnaryCall;
  Usage(argument: _keeper_v1_UsageRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_UsageResponse__Output>): grpc.ClientUnaryCall;
  Usage(argument: _keeper_v1_UsageRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_UsageResponse__Output>): grpc.ClientUnaryCall;
  Usage(argument: _keeper_v1_UsageRequest, callback: grpc.requestCallback<_keeper_v1_UsageResponse__Output>): grpc.ClientUnaryCall;
  usage(argument: _keeper_v1_UsageRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_UsageResponse__Output>): grpc.ClientUnaryCall;
  usage(argument: _keeper_v1_UsageRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_UsageResponse__Output>): grpc.ClientUnaryCall;
  usage(argument: _keeper_v1_UsageRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_UsageResponse__Output>): grpc.ClientUnaryCall;
  usage(argument: _keeper_v1_UsageRequest, callback: grpc.requestCallback<_keeper_v1_UsageResponse__Output>): grpc.ClientUnaryCall;
  
}

export interface TelemetryHandlers extends grpc.UntypedServiceImplementation {
  KeptProfile: grpc.handleUnaryCall<_keeper_v1_KeptProfileRequest__Output, _keeper_v1_KeptProfileResponse>;
  
  KeptProfiles: grpc.handleUnaryCall<_keeper_v1_KeptProfilesRequest__Output, _keeper_v1_KeptProfilesResponse>;
  
  MergeProfiles: grpc.handleUnaryCall<_keeper_v1_MergeProfilesRequest__Output, _keeper_v1_MergeProfilesResponse>;
  
  Profile: grpc.handleServerStreamingCall<_keeper_v1_ProfileRequest__Output, _keeper_v1_ProfileResponse>;
  
  Revisions: grpc.handleUnaryCall<_keeper_v1_RevisionsRequest__Output, _keeper_v1_RevisionsResponse>;
  
  Series: grpc.handleUnaryCall<_keeper_v1_SeriesRequest__Output, _keeper_v1_SeriesResponse>;
  
  SetProfiling: grpc.handleUnaryCall<_keeper_v1_SetProfilingRequest__Output, _keeper_v1_SetProfilingResponse>;
  
  Usage: grpc.handleUnaryCall<_keeper_v1_UsageRequest__Output, _keeper_v1_UsageResponse>;
  
}

export interface TelemetryDefinition extends grpc.ServiceDefinition {
  KeptProfile: MethodDefinition<_keeper_v1_KeptProfileRequest, _keeper_v1_KeptProfileResponse, _keeper_v1_KeptProfileRequest__Output, _keeper_v1_KeptProfileResponse__Output>
  KeptProfiles: MethodDefinition<_keeper_v1_KeptProfilesRequest, _keeper_v1_KeptProfilesResponse, _keeper_v1_KeptProfilesRequest__Output, _keeper_v1_KeptProfilesResponse__Output>
  MergeProfiles: MethodDefinition<_keeper_v1_MergeProfilesRequest, _keeper_v1_MergeProfilesResponse, _keeper_v1_MergeProfilesRequest__Output, _keeper_v1_MergeProfilesResponse__Output>
  Profile: MethodDefinition<_keeper_v1_ProfileRequest, _keeper_v1_ProfileResponse, _keeper_v1_ProfileRequest__Output, _keeper_v1_ProfileResponse__Output>
  Revisions: MethodDefinition<_keeper_v1_RevisionsRequest, _keeper_v1_RevisionsResponse, _keeper_v1_RevisionsRequest__Output, _keeper_v1_RevisionsResponse__Output>
  Series: MethodDefinition<_keeper_v1_SeriesRequest, _keeper_v1_SeriesResponse, _keeper_v1_SeriesRequest__Output, _keeper_v1_SeriesResponse__Output>
  SetProfiling: MethodDefinition<_keeper_v1_SetProfilingRequest, _keeper_v1_SetProfilingResponse, _keeper_v1_SetProfilingRequest__Output, _keeper_v1_SetProfilingResponse__Output>
  Usage: MethodDefinition<_keeper_v1_UsageRequest, _keeper_v1_UsageResponse, _keeper_v1_UsageRequest__Output, _keeper_v1_UsageResponse__Output>
}

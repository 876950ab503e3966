// Original file: proto/keeper/v1/stacks.proto

import type * as grpc from '@grpc/grpc-js'
import type { MethodDefinition } from '@grpc/proto-loader'
import type { ExitsRequest as _keeper_v1_ExitsRequest, ExitsRequest__Output as _keeper_v1_ExitsRequest__Output } from '../../keeper/v1/ExitsRequest.js';
import type { ExitsResponse as _keeper_v1_ExitsResponse, ExitsResponse__Output as _keeper_v1_ExitsResponse__Output } from '../../keeper/v1/ExitsResponse.js';
import type { OfferStackRequest as _keeper_v1_OfferStackRequest, OfferStackRequest__Output as _keeper_v1_OfferStackRequest__Output } from '../../keeper/v1/OfferStackRequest.js';
import type { OfferStackResponse as _keeper_v1_OfferStackResponse, OfferStackResponse__Output as _keeper_v1_OfferStackResponse__Output } from '../../keeper/v1/OfferStackResponse.js';
import type { TakeStacksRequest as _keeper_v1_TakeStacksRequest, TakeStacksRequest__Output as _keeper_v1_TakeStacksRequest__Output } from '../../keeper/v1/TakeStacksRequest.js';
import type { TakeStacksResponse as _keeper_v1_TakeStacksResponse, TakeStacksResponse__Output as _keeper_v1_TakeStacksResponse__Output } from '../../keeper/v1/TakeStacksResponse.js';

export interface StacksClient extends grpc.Client {
  Exits(argument: _keeper_v1_ExitsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ExitsResponse__Output>): grpc.ClientUnaryCall;
  Exits(argument: _keeper_v1_ExitsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ExitsResponse__Output>): grpc.ClientUnaryCall;
  Exits(argument: _keeper_v1_ExitsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ExitsResponse__Output>): grpc.ClientUnaryCall;
  Exits(argument: _keeper_v1_ExitsRequest, callback: grpc.requestCallback<_keeper_v1_ExitsResponse__Output>): grpc.ClientUnaryCall;
  exits(argument: _keeper_v1_ExitsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ExitsResponse__Output>): grpc.ClientUnaryCall;
  exits(argument: _keeper_v1_ExitsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ExitsResponse__Output>): grpc.ClientUnaryCall;
  exits(argument: _keeper_v1_ExitsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ExitsResponse__Output>): grpc.ClientUnaryCall;
  exits(argument: _keeper_v1_ExitsRequest, callback: grpc.requestCallback<_keeper_v1_ExitsResponse__Output>): grpc.ClientUnaryCall;
  
  Offer(argument: _keeper_v1_OfferStackRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_OfferStackResponse__Output>): grpc.ClientUnaryCall;
  Offer(argument: _keeper_v1_OfferStackRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_OfferStackResponse__Output>): grpc.ClientUnaryCall;
  Offer(argument: _keeper_v1_OfferStackRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_OfferStackResponse__Output>): grpc.ClientUnaryCall;
  Offer(argument: _keeper_v1_OfferStackRequest, callback: grpc.requestCallback<_keeper_v1_OfferStackResponse__Output>): grpc.ClientUnaryCall;
  offer(argument: _keeper_v1_OfferStackRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_OfferStackResponse__Output>): grpc.ClientUnaryCall;
  offer(argument: _keeper_v1_OfferStackRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_OfferStackResponse__Output>): grpc.ClientUnaryCall;
  offer(argument: _keeper_v1_OfferStackRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_OfferStackResponse__Output>): grpc.ClientUnaryCall;
  offer(argument: _keeper_v1_OfferStackRequest, callback: grpc.requestCallback<_keeper_v1_OfferStackResponse__Output>): grpc.ClientUnaryCall;
  
  Take(argument: _keeper_v1_TakeStacksRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_TakeStacksResponse__Output>): grpc.ClientUnaryCall;
  Take(argument: _keeper_v1_TakeStacksRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_TakeStacksResponse__Output>): grpc.ClientUnaryCall;
  Take(argument: _keeper_v1_TakeStacksRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_TakeStacksResponse__Output>): grpc.ClientUnaryCall;
  Take(argument: _keeper_v1_TakeStacksRequest, callback: grpc.requestCallback<_keeper_v1_TakeStacksResponse__Output>): grpc.ClientUnaryCall;
  take(argument: _keeper_v1_TakeStacksRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_TakeStacksResponse__Output>): grpc.ClientUnaryCall;
  take(argument: _keeper_v1_TakeStacksRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_TakeStacksResponse__Output>): grpc.ClientUnaryCall;
  take(argument: _keeper_v1_TakeStacksRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_TakeStacksResponse__Output>): grpc.ClientUnaryCall;
  take(argument: _keeper_v1_TakeStacksRequest, callback: grpc.requestCallback<_keeper_v1_TakeStacksResponse__Output>): grpc.ClientUnaryCall;
  
}

export interface StacksHandlers extends grpc.UntypedServiceImplementation {
  Exits: grpc.handleUnaryCall<_keeper_v1_ExitsRequest__Output, _keeper_v1_ExitsResponse>;
  
  Offer: grpc.handleUnaryCall<_keeper_v1_OfferStackRequest__Output, _keeper_v1_OfferStackResponse>;
  
  Take: grpc.handleUnaryCall<_keeper_v1_TakeStacksRequest__Output, _keeper_v1_TakeStacksResponse>;
  
}

export interface StacksDefinition extends grpc.ServiceDefinition {
  Exits: MethodDefinition<_keeper_v1_ExitsRequest, _keeper_v1_ExitsResponse, _keeper_v1_ExitsRequest__Output, _keeper_v1_ExitsResponse__Output>
  Offer: MethodDefinition<_keeper_v1_OfferStackRequest, _keeper_v1_OfferStackResponse, _keeper_v1_OfferStackRequest__Output, _keeper_v1_OfferStackResponse__Output>
  Take: MethodDefinition<_keeper_v1_TakeStacksRequest, _keeper_v1_TakeStacksResponse, _keeper_v1_TakeStacksRequest__Output, _keeper_v1_TakeStacksResponse__Output>
}

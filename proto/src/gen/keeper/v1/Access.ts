// Original file: proto/keeper/v1/access.proto

import type * as grpc from '@grpc/grpc-js'
import type { MethodDefinition } from '@grpc/proto-loader'
import type { AccessVerdict as _keeper_v1_AccessVerdict, AccessVerdict__Output as _keeper_v1_AccessVerdict__Output } from '../../keeper/v1/AccessVerdict.js';
import type { CheckAccessRequest as _keeper_v1_CheckAccessRequest, CheckAccessRequest__Output as _keeper_v1_CheckAccessRequest__Output } from '../../keeper/v1/CheckAccessRequest.js';
import type { CreateTokenRequest as _keeper_v1_CreateTokenRequest, CreateTokenRequest__Output as _keeper_v1_CreateTokenRequest__Output } from '../../keeper/v1/CreateTokenRequest.js';
import type { ListTokensRequest as _keeper_v1_ListTokensRequest, ListTokensRequest__Output as _keeper_v1_ListTokensRequest__Output } from '../../keeper/v1/ListTokensRequest.js';
import type { ListTokensResponse as _keeper_v1_ListTokensResponse, ListTokensResponse__Output as _keeper_v1_ListTokensResponse__Output } from '../../keeper/v1/ListTokensResponse.js';
import type { RevokeTokenRequest as _keeper_v1_RevokeTokenRequest, RevokeTokenRequest__Output as _keeper_v1_RevokeTokenRequest__Output } from '../../keeper/v1/RevokeTokenRequest.js';
import type { TokenView as _keeper_v1_TokenView, TokenView__Output as _keeper_v1_TokenView__Output } from '../../keeper/v1/TokenView.js';

export interface AccessClient extends grpc.Client {
  Check(argument: _keeper_v1_CheckAccessRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_AccessVerdict__Output>): grpc.ClientUnaryCall;
  Check(argument: _keeper_v1_CheckAccessRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_AccessVerdict__Output>): grpc.ClientUnaryCall;
  Check(argument: _keeper_v1_CheckAccessRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_AccessVerdict__Output>): grpc.ClientUnaryCall;
  Check(argument: _keeper_v1_CheckAccessRequest, callback: grpc.requestCallback<_keeper_v1_AccessVerdict__Output>): grpc.ClientUnaryCall;
  check(argument: _keeper_v1_CheckAccessRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_AccessVerdict__Output>): grpc.ClientUnaryCall;
  check(argument: _keeper_v1_CheckAccessRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_AccessVerdict__Output>): grpc.ClientUnaryCall;
  check(argument: _keeper_v1_CheckAccessRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_AccessVerdict__Output>): grpc.ClientUnaryCall;
  check(argument: _keeper_v1_CheckAccessRequest, callback: grpc.requestCallback<_keeper_v1_AccessVerdict__Output>): grpc.ClientUnaryCall;
  
  CreateToken(argument: _keeper_v1_CreateTokenRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_TokenView__Output>): grpc.ClientUnaryCall;
  CreateToken(argument: _keeper_v1_CreateTokenRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_TokenView__Output>): grpc.ClientUnaryCall;
  CreateToken(argument: _keeper_v1_CreateTokenRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_TokenView__Output>): grpc.ClientUnaryCall;
  CreateToken(argument: _keeper_v1_CreateTokenRequest, callback: grpc.requestCallback<_keeper_v1_TokenView__Output>): grpc.ClientUnaryCall;
  createToken(argument: _keeper_v1_CreateTokenRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_TokenView__Output>): grpc.ClientUnaryCall;
  createToken(argument: _keeper_v1_CreateTokenRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_TokenView__Output>): grpc.ClientUnaryCall;
  createToken(argument: _keeper_v1_CreateTokenRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_TokenView__Output>): grpc.ClientUnaryCall;
  createToken(argument: _keeper_v1_CreateTokenRequest, callback: grpc.requestCallback<_keeper_v1_TokenView__Output>): grpc.ClientUnaryCall;
  
  ListTokens(argument: _keeper_v1_ListTokensRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ListTokensResponse__Output>): grpc.ClientUnaryCall;
  ListTokens(argument: _keeper_v1_ListTokensRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ListTokensResponse__Output>): grpc.ClientUnaryCall;
  ListTokens(argument: _keeper_v1_ListTokensRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ListTokensResponse__Output>): grpc.ClientUnaryCall;
  ListTokens(argument: _keeper_v1_ListTokensRequest, callback: grpc.requestCallback<_keeper_v1_ListTokensResponse__Output>): grpc.ClientUnaryCall;
  listTokens(argument: _keeper_v1_ListTokensRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ListTokensResponse__Output>): grpc.ClientUnaryCall;
  listTokens(argument: _keeper_v1_ListTokensRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ListTokensResponse__Output>): grpc.ClientUnaryCall;
  listTokens(argument: _keeper_v1_ListTokensRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ListTokensResponse__Output>): grpc.ClientUnaryCall;
  listTokens(argument: _keeper_v1_ListTokensRequest, callback: grpc.requestCallback<_keeper_v1_ListTokensResponse__Output>): grpc.ClientUnaryCall;
  
  RevokeToken(argument: _keeper_v1_RevokeTokenRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_TokenView__Output>): grpc.ClientUnaryCall;
  RevokeToken(argument: _keeper_v1_RevokeTokenRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_TokenView__Output>): grpc.ClientUnaryCall;
  RevokeToken(argument: _keeper_v1_RevokeTokenRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_TokenView__Output>): grpc.ClientUnaryCall;
  RevokeToken(argument: _keeper_v1_RevokeTokenRequest, callback: grpc.requestCallback<_keeper_v1_TokenView__Output>): grpc.ClientUnaryCall;
  revokeToken(argument: _keeper_v1_RevokeTokenRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_TokenView__Output>): grpc.ClientUnaryCall;
  revokeToken(argument: _keeper_v1_RevokeTokenRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_TokenView__Output>): grpc.ClientUnaryCall;
  revokeToken(argument: _keeper_v1_RevokeTokenRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_TokenView__Output>): grpc.ClientUnaryCall;
  revokeToken(argument: _keeper_v1_RevokeTokenRequest, callback: grpc.requestCallback<_keeper_v1_TokenView__Output>): grpc.ClientUnaryCall;
  
}

export interface AccessHandlers extends grpc.UntypedServiceImplementation {
  Check: grpc.handleUnaryCall<_keeper_v1_CheckAccessRequest__Output, _keeper_v1_AccessVerdict>;
  
  CreateToken: grpc.handleUnaryCall<_keeper_v1_CreateTokenRequest__Output, _keeper_v1_TokenView>;
  
  ListTokens: grpc.handleUnaryCall<_keeper_v1_ListTokensRequest__Output, _keeper_v1_ListTokensResponse>;
  
  RevokeToken: grpc.handleUnaryCall<_keeper_v1_RevokeTokenRequest__Output, _keeper_v1_TokenView>;
  
}

export interface AccessDefinition extends grpc.ServiceDefinition {
  Check: MethodDefinition<_keeper_v1_CheckAccessRequest, _keeper_v1_AccessVerdict, _keeper_v1_CheckAccessRequest__Output, _keeper_v1_AccessVerdict__Output>
  CreateToken: MethodDefinition<_keeper_v1_CreateTokenRequest, _keeper_v1_TokenView, _keeper_v1_CreateTokenRequest__Output, _keeper_v1_TokenView__Output>
  ListTokens: MethodDefinition<_keeper_v1_ListTokensRequest, _keeper_v1_ListTokensResponse, _keeper_v1_ListTokensRequest__Output, _keeper_v1_ListTokensResponse__Output>
  RevokeToken: MethodDefinition<_keeper_v1_RevokeTokenRequest, _keeper_v1_TokenView, _keeper_v1_RevokeTokenRequest__Output, _keeper_v1_TokenView__Output>
}

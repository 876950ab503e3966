// Original file: proto/keeper/v1/problems.proto

import type * as grpc from '@grpc/grpc-js'
import type { MethodDefinition } from '@grpc/proto-loader'
import type { ProblemList as _keeper_v1_ProblemList, ProblemList__Output as _keeper_v1_ProblemList__Output } from '../../keeper/v1/ProblemList.js';
import type { ProblemsRequest as _keeper_v1_ProblemsRequest, ProblemsRequest__Output as _keeper_v1_ProblemsRequest__Output } from '../../keeper/v1/ProblemsRequest.js';

export interface ProblemsClient extends grpc.Client {
  List(argument: _keeper_v1_ProblemsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ProblemList__Output>): grpc.ClientUnaryCall;
  List(argument: _keeper_v1_ProblemsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ProblemList__Output>): grpc.ClientUnaryCall;
  List(argument: _keeper_v1_ProblemsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ProblemList__Output>): grpc.ClientUnaryCall;
  List(argument: _keeper_v1_ProblemsRequest, callback: grpc.requestCallback<_keeper_v1_ProblemList__Output>): grpc.ClientUnaryCall;
  list(argument: _keeper_v1_ProblemsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ProblemList__Output>): grpc.ClientUnaryCall;
  list(argument: _keeper_v1_ProblemsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_keeper_v1_ProblemList__Output>): grpc.ClientUnaryCall;
  list(argument: _keeper_v1_ProblemsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_keeper_v1_ProblemList__Output>): grpc.ClientUnaryCall;
  list(argument: _keeper_v1_ProblemsRequest, callback: grpc.requestCallback<_keeper_v1_ProblemList__Output>): grpc.ClientUnaryCall;
  
}

export interface ProblemsHandlers extends grpc.UntypedServiceImplementation {
  List: grpc.handleUnaryCall<_keeper_v1_ProblemsRequest__Output, _keeper_v1_ProblemList>;
  
}

export interface ProblemsDefinition extends grpc.ServiceDefinition {
  List: MethodDefinition<_keeper_v1_ProblemsRequest, _keeper_v1_ProblemList, _keeper_v1_ProblemsRequest__Output, _keeper_v1_ProblemList__Output>
}

import type * as grpc from '@grpc/grpc-js';
import type { MessageTypeDefinition } from '@grpc/proto-loader';

import type { AccessClient as _keeper_v1_AccessClient, AccessDefinition as _keeper_v1_AccessDefinition } from './keeper/v1/Access.js';
import type { AccessVerdict as _keeper_v1_AccessVerdict, AccessVerdict__Output as _keeper_v1_AccessVerdict__Output } from './keeper/v1/AccessVerdict.js';
import type { CheckAccessRequest as _keeper_v1_CheckAccessRequest, CheckAccessRequest__Output as _keeper_v1_CheckAccessRequest__Output } from './keeper/v1/CheckAccessRequest.js';
import type { CreateTokenRequest as _keeper_v1_CreateTokenRequest, CreateTokenRequest__Output as _keeper_v1_CreateTokenRequest__Output } from './keeper/v1/CreateTokenRequest.js';
import type { ListTokensRequest as _keeper_v1_ListTokensRequest, ListTokensRequest__Output as _keeper_v1_ListTokensRequest__Output } from './keeper/v1/ListTokensRequest.js';
import type { ListTokensResponse as _keeper_v1_ListTokensResponse, ListTokensResponse__Output as _keeper_v1_ListTokensResponse__Output } from './keeper/v1/ListTokensResponse.js';
import type { RevokeTokenRequest as _keeper_v1_RevokeTokenRequest, RevokeTokenRequest__Output as _keeper_v1_RevokeTokenRequest__Output } from './keeper/v1/RevokeTokenRequest.js';
import type { TokenView as _keeper_v1_TokenView, TokenView__Output as _keeper_v1_TokenView__Output } from './keeper/v1/TokenView.js';

type SubtypeConstructor<Constructor extends new (...args: any) => any, Subtype> = {
  new(...args: ConstructorParameters<Constructor>): Subtype;
};

export interface ProtoGrpcType {
  keeper: {
    v1: {
      Access: SubtypeConstructor<typeof grpc.Client, _keeper_v1_AccessClient> & { service: _keeper_v1_AccessDefinition }
      AccessVerdict: MessageTypeDefinition<_keeper_v1_AccessVerdict, _keeper_v1_AccessVerdict__Output>
      CheckAccessRequest: MessageTypeDefinition<_keeper_v1_CheckAccessRequest, _keeper_v1_CheckAccessRequest__Output>
      CreateTokenRequest: MessageTypeDefinition<_keeper_v1_CreateTokenRequest, _keeper_v1_CreateTokenRequest__Output>
      ListTokensRequest: MessageTypeDefinition<_keeper_v1_ListTokensRequest, _keeper_v1_ListTokensRequest__Output>
      ListTokensResponse: MessageTypeDefinition<_keeper_v1_ListTokensResponse, _keeper_v1_ListTokensResponse__Output>
      RevokeTokenRequest: MessageTypeDefinition<_keeper_v1_RevokeTokenRequest, _keeper_v1_RevokeTokenRequest__Output>
      TokenView: MessageTypeDefinition<_keeper_v1_TokenView, _keeper_v1_TokenView__Output>
    }
  }
}


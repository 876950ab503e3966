import type * as grpc from '@grpc/grpc-js';
import type { MessageTypeDefinition } from '@grpc/proto-loader';

import type { ProblemConfig as _keeper_v1_ProblemConfig, ProblemConfig__Output as _keeper_v1_ProblemConfig__Output } from './keeper/v1/ProblemConfig.js';
import type { ProblemKeeper as _keeper_v1_ProblemKeeper, ProblemKeeper__Output as _keeper_v1_ProblemKeeper__Output } from './keeper/v1/ProblemKeeper.js';
import type { ProblemList as _keeper_v1_ProblemList, ProblemList__Output as _keeper_v1_ProblemList__Output } from './keeper/v1/ProblemList.js';
import type { ProblemProfile as _keeper_v1_ProblemProfile, ProblemProfile__Output as _keeper_v1_ProblemProfile__Output } from './keeper/v1/ProblemProfile.js';
import type { ProblemSuspect as _keeper_v1_ProblemSuspect, ProblemSuspect__Output as _keeper_v1_ProblemSuspect__Output } from './keeper/v1/ProblemSuspect.js';
import type { ProblemView as _keeper_v1_ProblemView, ProblemView__Output as _keeper_v1_ProblemView__Output } from './keeper/v1/ProblemView.js';
import type { ProblemsClient as _keeper_v1_ProblemsClient, ProblemsDefinition as _keeper_v1_ProblemsDefinition } from './keeper/v1/Problems.js';
import type { ProblemsRequest as _keeper_v1_ProblemsRequest, ProblemsRequest__Output as _keeper_v1_ProblemsRequest__Output } from './keeper/v1/ProblemsRequest.js';

type SubtypeConstructor<Constructor extends new (...args: any) => any, Subtype> = {
  new(...args: ConstructorParameters<Constructor>): Subtype;
};

export interface ProtoGrpcType {
  keeper: {
    v1: {
      ProblemConfig: MessageTypeDefinition<_keeper_v1_ProblemConfig, _keeper_v1_ProblemConfig__Output>
      ProblemKeeper: MessageTypeDefinition<_keeper_v1_ProblemKeeper, _keeper_v1_ProblemKeeper__Output>
      ProblemList: MessageTypeDefinition<_keeper_v1_ProblemList, _keeper_v1_ProblemList__Output>
      ProblemProfile: MessageTypeDefinition<_keeper_v1_ProblemProfile, _keeper_v1_ProblemProfile__Output>
      ProblemSuspect: MessageTypeDefinition<_keeper_v1_ProblemSuspect, _keeper_v1_ProblemSuspect__Output>
      ProblemView: MessageTypeDefinition<_keeper_v1_ProblemView, _keeper_v1_ProblemView__Output>
      Problems: SubtypeConstructor<typeof grpc.Client, _keeper_v1_ProblemsClient> & { service: _keeper_v1_ProblemsDefinition }
      ProblemsRequest: MessageTypeDefinition<_keeper_v1_ProblemsRequest, _keeper_v1_ProblemsRequest__Output>
    }
  }
}


import type * as grpc from '@grpc/grpc-js';
import type { MessageTypeDefinition } from '@grpc/proto-loader';

import type { ChangeDataRequest as _keeper_v1_ChangeDataRequest, ChangeDataRequest__Output as _keeper_v1_ChangeDataRequest__Output } from './keeper/v1/ChangeDataRequest.js';
import type { ChangeDataResponse as _keeper_v1_ChangeDataResponse, ChangeDataResponse__Output as _keeper_v1_ChangeDataResponse__Output } from './keeper/v1/ChangeDataResponse.js';
import type { ChangeHostRequest as _keeper_v1_ChangeHostRequest, ChangeHostRequest__Output as _keeper_v1_ChangeHostRequest__Output } from './keeper/v1/ChangeHostRequest.js';
import type { ChangeHostResponse as _keeper_v1_ChangeHostResponse, ChangeHostResponse__Output as _keeper_v1_ChangeHostResponse__Output } from './keeper/v1/ChangeHostResponse.js';
import type { DataFolderView as _keeper_v1_DataFolderView, DataFolderView__Output as _keeper_v1_DataFolderView__Output } from './keeper/v1/DataFolderView.js';
import type { DataFoldersRequest as _keeper_v1_DataFoldersRequest, DataFoldersRequest__Output as _keeper_v1_DataFoldersRequest__Output } from './keeper/v1/DataFoldersRequest.js';
import type { DataFoldersResponse as _keeper_v1_DataFoldersResponse, DataFoldersResponse__Output as _keeper_v1_DataFoldersResponse__Output } from './keeper/v1/DataFoldersResponse.js';
import type { DeployClient as _keeper_v1_DeployClient, DeployDefinition as _keeper_v1_DeployDefinition } from './keeper/v1/Deploy.js';
import type { ExitView as _keeper_v1_ExitView, ExitView__Output as _keeper_v1_ExitView__Output } from './keeper/v1/ExitView.js';
import type { HostView as _keeper_v1_HostView, HostView__Output as _keeper_v1_HostView__Output } from './keeper/v1/HostView.js';
import type { HostsRequest as _keeper_v1_HostsRequest, HostsRequest__Output as _keeper_v1_HostsRequest__Output } from './keeper/v1/HostsRequest.js';
import type { HostsResponse as _keeper_v1_HostsResponse, HostsResponse__Output as _keeper_v1_HostsResponse__Output } from './keeper/v1/HostsResponse.js';
import type { JobRun as _keeper_v1_JobRun, JobRun__Output as _keeper_v1_JobRun__Output } from './keeper/v1/JobRun.js';
import type { LogsRequest as _keeper_v1_LogsRequest, LogsRequest__Output as _keeper_v1_LogsRequest__Output } from './keeper/v1/LogsRequest.js';
import type { LogsResponse as _keeper_v1_LogsResponse, LogsResponse__Output as _keeper_v1_LogsResponse__Output } from './keeper/v1/LogsResponse.js';
import type { PlacementUsage as _keeper_v1_PlacementUsage, PlacementUsage__Output as _keeper_v1_PlacementUsage__Output } from './keeper/v1/PlacementUsage.js';
import type { PlacementView as _keeper_v1_PlacementView, PlacementView__Output as _keeper_v1_PlacementView__Output } from './keeper/v1/PlacementView.js';
import type { PlacementsRequest as _keeper_v1_PlacementsRequest, PlacementsRequest__Output as _keeper_v1_PlacementsRequest__Output } from './keeper/v1/PlacementsRequest.js';
import type { PlacementsResponse as _keeper_v1_PlacementsResponse, PlacementsResponse__Output as _keeper_v1_PlacementsResponse__Output } from './keeper/v1/PlacementsResponse.js';
import type { RestartRequest as _keeper_v1_RestartRequest, RestartRequest__Output as _keeper_v1_RestartRequest__Output } from './keeper/v1/RestartRequest.js';
import type { RestartResponse as _keeper_v1_RestartResponse, RestartResponse__Output as _keeper_v1_RestartResponse__Output } from './keeper/v1/RestartResponse.js';
import type { RunsRequest as _keeper_v1_RunsRequest, RunsRequest__Output as _keeper_v1_RunsRequest__Output } from './keeper/v1/RunsRequest.js';
import type { RunsResponse as _keeper_v1_RunsResponse, RunsResponse__Output as _keeper_v1_RunsResponse__Output } from './keeper/v1/RunsResponse.js';

type SubtypeConstructor<Constructor extends new (...args: any) => any, Subtype> = {
  new(...args: ConstructorParameters<Constructor>): Subtype;
};

export interface ProtoGrpcType {
  keeper: {
    v1: {
      ChangeDataRequest: MessageTypeDefinition<_keeper_v1_ChangeDataRequest, _keeper_v1_ChangeDataRequest__Output>
      ChangeDataResponse: MessageTypeDefinition<_keeper_v1_ChangeDataResponse, _keeper_v1_ChangeDataResponse__Output>
      ChangeHostRequest: MessageTypeDefinition<_keeper_v1_ChangeHostRequest, _keeper_v1_ChangeHostRequest__Output>
      ChangeHostResponse: MessageTypeDefinition<_keeper_v1_ChangeHostResponse, _keeper_v1_ChangeHostResponse__Output>
      DataFolderView: MessageTypeDefinition<_keeper_v1_DataFolderView, _keeper_v1_DataFolderView__Output>
      DataFoldersRequest: MessageTypeDefinition<_keeper_v1_DataFoldersRequest, _keeper_v1_DataFoldersRequest__Output>
      DataFoldersResponse: MessageTypeDefinition<_keeper_v1_DataFoldersResponse, _keeper_v1_DataFoldersResponse__Output>
      Deploy: SubtypeConstructor<typeof grpc.Client, _keeper_v1_DeployClient> & { service: _keeper_v1_DeployDefinition }
      ExitView: MessageTypeDefinition<_keeper_v1_ExitView, _keeper_v1_ExitView__Output>
      HostView: MessageTypeDefinition<_keeper_v1_HostView, _keeper_v1_HostView__Output>
      HostsRequest: MessageTypeDefinition<_keeper_v1_HostsRequest, _keeper_v1_HostsRequest__Output>
      HostsResponse: MessageTypeDefinition<_keeper_v1_HostsResponse, _keeper_v1_HostsResponse__Output>
      JobRun: MessageTypeDefinition<_keeper_v1_JobRun, _keeper_v1_JobRun__Output>
      LogsRequest: MessageTypeDefinition<_keeper_v1_LogsRequest, _keeper_v1_LogsRequest__Output>
      LogsResponse: MessageTypeDefinition<_keeper_v1_LogsResponse, _keeper_v1_LogsResponse__Output>
      PlacementUsage: MessageTypeDefinition<_keeper_v1_PlacementUsage, _keeper_v1_PlacementUsage__Output>
      PlacementView: MessageTypeDefinition<_keeper_v1_PlacementView, _keeper_v1_PlacementView__Output>
      PlacementsRequest: MessageTypeDefinition<_keeper_v1_PlacementsRequest, _keeper_v1_PlacementsRequest__Output>
      PlacementsResponse: MessageTypeDefinition<_keeper_v1_PlacementsResponse, _keeper_v1_PlacementsResponse__Output>
      RestartRequest: MessageTypeDefinition<_keeper_v1_RestartRequest, _keeper_v1_RestartRequest__Output>
      RestartResponse: MessageTypeDefinition<_keeper_v1_RestartResponse, _keeper_v1_RestartResponse__Output>
      RunsRequest: MessageTypeDefinition<_keeper_v1_RunsRequest, _keeper_v1_RunsRequest__Output>
      RunsResponse: MessageTypeDefinition<_keeper_v1_RunsResponse, _keeper_v1_RunsResponse__Output>
    }
  }
}


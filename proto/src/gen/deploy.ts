import type * as grpc from '@grpc/grpc-js';
import type { MessageTypeDefinition } from '@grpc/proto-loader';

import type { ActionRequest as _keeper_v1_ActionRequest, ActionRequest__Output as _keeper_v1_ActionRequest__Output } from './keeper/v1/ActionRequest.js';
import type { ActionView as _keeper_v1_ActionView, ActionView__Output as _keeper_v1_ActionView__Output } from './keeper/v1/ActionView.js';
import type { AgentAbility as _keeper_v1_AgentAbility, AgentAbility__Output as _keeper_v1_AgentAbility__Output } from './keeper/v1/AgentAbility.js';
import type { AgentAnswer as _keeper_v1_AgentAnswer, AgentAnswer__Output as _keeper_v1_AgentAnswer__Output } from './keeper/v1/AgentAnswer.js';
import type { AgentAnswerRequest as _keeper_v1_AgentAnswerRequest, AgentAnswerRequest__Output as _keeper_v1_AgentAnswerRequest__Output } from './keeper/v1/AgentAnswerRequest.js';
import type { AgentAnswerResponse as _keeper_v1_AgentAnswerResponse, AgentAnswerResponse__Output as _keeper_v1_AgentAnswerResponse__Output } from './keeper/v1/AgentAnswerResponse.js';
import type { AgentArtefact as _keeper_v1_AgentArtefact, AgentArtefact__Output as _keeper_v1_AgentArtefact__Output } from './keeper/v1/AgentArtefact.js';
import type { AgentAsk as _keeper_v1_AgentAsk, AgentAsk__Output as _keeper_v1_AgentAsk__Output } from './keeper/v1/AgentAsk.js';
import type { AgentBinding as _keeper_v1_AgentBinding, AgentBinding__Output as _keeper_v1_AgentBinding__Output } from './keeper/v1/AgentBinding.js';
import type { AgentBindingList as _keeper_v1_AgentBindingList, AgentBindingList__Output as _keeper_v1_AgentBindingList__Output } from './keeper/v1/AgentBindingList.js';
import type { AgentDrain as _keeper_v1_AgentDrain, AgentDrain__Output as _keeper_v1_AgentDrain__Output } from './keeper/v1/AgentDrain.js';
import type { AgentEndedSession as _keeper_v1_AgentEndedSession, AgentEndedSession__Output as _keeper_v1_AgentEndedSession__Output } from './keeper/v1/AgentEndedSession.js';
import type { AgentEnvSecrets as _keeper_v1_AgentEnvSecrets, AgentEnvSecrets__Output as _keeper_v1_AgentEnvSecrets__Output } from './keeper/v1/AgentEnvSecrets.js';
import type { AgentExit as _keeper_v1_AgentExit, AgentExit__Output as _keeper_v1_AgentExit__Output } from './keeper/v1/AgentExit.js';
import type { AgentFetched as _keeper_v1_AgentFetched, AgentFetched__Output as _keeper_v1_AgentFetched__Output } from './keeper/v1/AgentFetched.js';
import type { AgentFollow as _keeper_v1_AgentFollow, AgentFollow__Output as _keeper_v1_AgentFollow__Output } from './keeper/v1/AgentFollow.js';
import type { AgentHighMemory as _keeper_v1_AgentHighMemory, AgentHighMemory__Output as _keeper_v1_AgentHighMemory__Output } from './keeper/v1/AgentHighMemory.js';
import type { AgentHolder as _keeper_v1_AgentHolder, AgentHolder__Output as _keeper_v1_AgentHolder__Output } from './keeper/v1/AgentHolder.js';
import type { AgentHolderSlot as _keeper_v1_AgentHolderSlot, AgentHolderSlot__Output as _keeper_v1_AgentHolderSlot__Output } from './keeper/v1/AgentHolderSlot.js';
import type { AgentInventory as _keeper_v1_AgentInventory, AgentInventory__Output as _keeper_v1_AgentInventory__Output } from './keeper/v1/AgentInventory.js';
import type { AgentJobReport as _keeper_v1_AgentJobReport, AgentJobReport__Output as _keeper_v1_AgentJobReport__Output } from './keeper/v1/AgentJobReport.js';
import type { AgentJobRules as _keeper_v1_AgentJobRules, AgentJobRules__Output as _keeper_v1_AgentJobRules__Output } from './keeper/v1/AgentJobRules.js';
import type { AgentJobRun as _keeper_v1_AgentJobRun, AgentJobRun__Output as _keeper_v1_AgentJobRun__Output } from './keeper/v1/AgentJobRun.js';
import type { AgentLogLimits as _keeper_v1_AgentLogLimits, AgentLogLimits__Output as _keeper_v1_AgentLogLimits__Output } from './keeper/v1/AgentLogLimits.js';
import type { AgentLogPage as _keeper_v1_AgentLogPage, AgentLogPage__Output as _keeper_v1_AgentLogPage__Output } from './keeper/v1/AgentLogPage.js';
import type { AgentLogin as _keeper_v1_AgentLogin, AgentLogin__Output as _keeper_v1_AgentLogin__Output } from './keeper/v1/AgentLogin.js';
import type { AgentLoginAnswer as _keeper_v1_AgentLoginAnswer, AgentLoginAnswer__Output as _keeper_v1_AgentLoginAnswer__Output } from './keeper/v1/AgentLoginAnswer.js';
import type { AgentMessage as _keeper_v1_AgentMessage, AgentMessage__Output as _keeper_v1_AgentMessage__Output } from './keeper/v1/AgentMessage.js';
import type { AgentOrder as _keeper_v1_AgentOrder, AgentOrder__Output as _keeper_v1_AgentOrder__Output } from './keeper/v1/AgentOrder.js';
import type { AgentPathList as _keeper_v1_AgentPathList, AgentPathList__Output as _keeper_v1_AgentPathList__Output } from './keeper/v1/AgentPathList.js';
import type { AgentProgram as _keeper_v1_AgentProgram, AgentProgram__Output as _keeper_v1_AgentProgram__Output } from './keeper/v1/AgentProgram.js';
import type { AgentProgramLimits as _keeper_v1_AgentProgramLimits, AgentProgramLimits__Output as _keeper_v1_AgentProgramLimits__Output } from './keeper/v1/AgentProgramLimits.js';
import type { AgentQuestion as _keeper_v1_AgentQuestion, AgentQuestion__Output as _keeper_v1_AgentQuestion__Output } from './keeper/v1/AgentQuestion.js';
import type { AgentQuestionsRequest as _keeper_v1_AgentQuestionsRequest, AgentQuestionsRequest__Output as _keeper_v1_AgentQuestionsRequest__Output } from './keeper/v1/AgentQuestionsRequest.js';
import type { AgentReport as _keeper_v1_AgentReport, AgentReport__Output as _keeper_v1_AgentReport__Output } from './keeper/v1/AgentReport.js';
import type { AgentRun as _keeper_v1_AgentRun, AgentRun__Output as _keeper_v1_AgentRun__Output } from './keeper/v1/AgentRun.js';
import type { AgentSecrets as _keeper_v1_AgentSecrets, AgentSecrets__Output as _keeper_v1_AgentSecrets__Output } from './keeper/v1/AgentSecrets.js';
import type { AgentSlotHeir as _keeper_v1_AgentSlotHeir, AgentSlotHeir__Output as _keeper_v1_AgentSlotHeir__Output } from './keeper/v1/AgentSlotHeir.js';
import type { AgentStack as _keeper_v1_AgentStack, AgentStack__Output as _keeper_v1_AgentStack__Output } from './keeper/v1/AgentStack.js';
import type { AgentTrial as _keeper_v1_AgentTrial, AgentTrial__Output as _keeper_v1_AgentTrial__Output } from './keeper/v1/AgentTrial.js';
import type { AgentTrialList as _keeper_v1_AgentTrialList, AgentTrialList__Output as _keeper_v1_AgentTrialList__Output } from './keeper/v1/AgentTrialList.js';
import type { AgentTrialResult as _keeper_v1_AgentTrialResult, AgentTrialResult__Output as _keeper_v1_AgentTrialResult__Output } from './keeper/v1/AgentTrialResult.js';
import type { AgentUsage as _keeper_v1_AgentUsage, AgentUsage__Output as _keeper_v1_AgentUsage__Output } from './keeper/v1/AgentUsage.js';
import type { AgentUsageMap as _keeper_v1_AgentUsageMap, AgentUsageMap__Output as _keeper_v1_AgentUsageMap__Output } from './keeper/v1/AgentUsageMap.js';
import type { AgentWantedArtefact as _keeper_v1_AgentWantedArtefact, AgentWantedArtefact__Output as _keeper_v1_AgentWantedArtefact__Output } from './keeper/v1/AgentWantedArtefact.js';
import type { CanaryProfiles as _keeper_v1_CanaryProfiles, CanaryProfiles__Output as _keeper_v1_CanaryProfiles__Output } from './keeper/v1/CanaryProfiles.js';
import type { ChangeDataRequest as _keeper_v1_ChangeDataRequest, ChangeDataRequest__Output as _keeper_v1_ChangeDataRequest__Output } from './keeper/v1/ChangeDataRequest.js';
import type { ChangeDataResponse as _keeper_v1_ChangeDataResponse, ChangeDataResponse__Output as _keeper_v1_ChangeDataResponse__Output } from './keeper/v1/ChangeDataResponse.js';
import type { ChangeHostRequest as _keeper_v1_ChangeHostRequest, ChangeHostRequest__Output as _keeper_v1_ChangeHostRequest__Output } from './keeper/v1/ChangeHostRequest.js';
import type { ChangeHostResponse as _keeper_v1_ChangeHostResponse, ChangeHostResponse__Output as _keeper_v1_ChangeHostResponse__Output } from './keeper/v1/ChangeHostResponse.js';
import type { ChangeVerdict as _keeper_v1_ChangeVerdict, ChangeVerdict__Output as _keeper_v1_ChangeVerdict__Output } from './keeper/v1/ChangeVerdict.js';
import type { DataFolderView as _keeper_v1_DataFolderView, DataFolderView__Output as _keeper_v1_DataFolderView__Output } from './keeper/v1/DataFolderView.js';
import type { DataFoldersRequest as _keeper_v1_DataFoldersRequest, DataFoldersRequest__Output as _keeper_v1_DataFoldersRequest__Output } from './keeper/v1/DataFoldersRequest.js';
import type { DataFoldersResponse as _keeper_v1_DataFoldersResponse, DataFoldersResponse__Output as _keeper_v1_DataFoldersResponse__Output } from './keeper/v1/DataFoldersResponse.js';
import type { DeployClient as _keeper_v1_DeployClient, DeployDefinition as _keeper_v1_DeployDefinition } from './keeper/v1/Deploy.js';
import type { ExitView as _keeper_v1_ExitView, ExitView__Output as _keeper_v1_ExitView__Output } from './keeper/v1/ExitView.js';
import type { HostView as _keeper_v1_HostView, HostView__Output as _keeper_v1_HostView__Output } from './keeper/v1/HostView.js';
import type { HostsRequest as _keeper_v1_HostsRequest, HostsRequest__Output as _keeper_v1_HostsRequest__Output } from './keeper/v1/HostsRequest.js';
import type { HostsResponse as _keeper_v1_HostsResponse, HostsResponse__Output as _keeper_v1_HostsResponse__Output } from './keeper/v1/HostsResponse.js';
import type { JobRun as _keeper_v1_JobRun, JobRun__Output as _keeper_v1_JobRun__Output } from './keeper/v1/JobRun.js';
import type { KeptExit as _keeper_v1_KeptExit, KeptExit__Output as _keeper_v1_KeptExit__Output } from './keeper/v1/KeptExit.js';
import type { KeptExitList as _keeper_v1_KeptExitList, KeptExitList__Output as _keeper_v1_KeptExitList__Output } from './keeper/v1/KeptExitList.js';
import type { LogsRequest as _keeper_v1_LogsRequest, LogsRequest__Output as _keeper_v1_LogsRequest__Output } from './keeper/v1/LogsRequest.js';
import type { LogsResponse as _keeper_v1_LogsResponse, LogsResponse__Output as _keeper_v1_LogsResponse__Output } from './keeper/v1/LogsResponse.js';
import type { PauseRolloutRequest as _keeper_v1_PauseRolloutRequest, PauseRolloutRequest__Output as _keeper_v1_PauseRolloutRequest__Output } from './keeper/v1/PauseRolloutRequest.js';
import type { PlacementUsage as _keeper_v1_PlacementUsage, PlacementUsage__Output as _keeper_v1_PlacementUsage__Output } from './keeper/v1/PlacementUsage.js';
import type { PlacementView as _keeper_v1_PlacementView, PlacementView__Output as _keeper_v1_PlacementView__Output } from './keeper/v1/PlacementView.js';
import type { PlacementsRequest as _keeper_v1_PlacementsRequest, PlacementsRequest__Output as _keeper_v1_PlacementsRequest__Output } from './keeper/v1/PlacementsRequest.js';
import type { PlacementsResponse as _keeper_v1_PlacementsResponse, PlacementsResponse__Output as _keeper_v1_PlacementsResponse__Output } from './keeper/v1/PlacementsResponse.js';
import type { PlannedRollout as _keeper_v1_PlannedRollout, PlannedRollout__Output as _keeper_v1_PlannedRollout__Output } from './keeper/v1/PlannedRollout.js';
import type { PlannedStep as _keeper_v1_PlannedStep, PlannedStep__Output as _keeper_v1_PlannedStep__Output } from './keeper/v1/PlannedStep.js';
import type { PlannedWatch as _keeper_v1_PlannedWatch, PlannedWatch__Output as _keeper_v1_PlannedWatch__Output } from './keeper/v1/PlannedWatch.js';
import type { ProcessCause as _keeper_v1_ProcessCause, ProcessCause__Output as _keeper_v1_ProcessCause__Output } from './keeper/v1/ProcessCause.js';
import type { ProcessStack as _keeper_v1_ProcessStack, ProcessStack__Output as _keeper_v1_ProcessStack__Output } from './keeper/v1/ProcessStack.js';
import type { RestartRequest as _keeper_v1_RestartRequest, RestartRequest__Output as _keeper_v1_RestartRequest__Output } from './keeper/v1/RestartRequest.js';
import type { RestartResponse as _keeper_v1_RestartResponse, RestartResponse__Output as _keeper_v1_RestartResponse__Output } from './keeper/v1/RestartResponse.js';
import type { RolloutList as _keeper_v1_RolloutList, RolloutList__Output as _keeper_v1_RolloutList__Output } from './keeper/v1/RolloutList.js';
import type { RolloutView as _keeper_v1_RolloutView, RolloutView__Output as _keeper_v1_RolloutView__Output } from './keeper/v1/RolloutView.js';
import type { RolloutsClient as _keeper_v1_RolloutsClient, RolloutsDefinition as _keeper_v1_RolloutsDefinition } from './keeper/v1/Rollouts.js';
import type { RolloutsRequest as _keeper_v1_RolloutsRequest, RolloutsRequest__Output as _keeper_v1_RolloutsRequest__Output } from './keeper/v1/RolloutsRequest.js';
import type { RunsRequest as _keeper_v1_RunsRequest, RunsRequest__Output as _keeper_v1_RunsRequest__Output } from './keeper/v1/RunsRequest.js';
import type { RunsResponse as _keeper_v1_RunsResponse, RunsResponse__Output as _keeper_v1_RunsResponse__Output } from './keeper/v1/RunsResponse.js';
import type { Scalar as _keeper_v1_Scalar, Scalar__Output as _keeper_v1_Scalar__Output } from './keeper/v1/Scalar.js';
import type { ScalarList as _keeper_v1_ScalarList, ScalarList__Output as _keeper_v1_ScalarList__Output } from './keeper/v1/ScalarList.js';
import type { ScalarMap as _keeper_v1_ScalarMap, ScalarMap__Output as _keeper_v1_ScalarMap__Output } from './keeper/v1/ScalarMap.js';
import type { StackFrame as _keeper_v1_StackFrame, StackFrame__Output as _keeper_v1_StackFrame__Output } from './keeper/v1/StackFrame.js';
import type { StackThread as _keeper_v1_StackThread, StackThread__Output as _keeper_v1_StackThread__Output } from './keeper/v1/StackThread.js';
import type { TextMap as _keeper_v1_TextMap, TextMap__Output as _keeper_v1_TextMap__Output } from './keeper/v1/TextMap.js';
import type { TroubledProcess as _keeper_v1_TroubledProcess, TroubledProcess__Output as _keeper_v1_TroubledProcess__Output } from './keeper/v1/TroubledProcess.js';
import type { WaitingChangeSet as _keeper_v1_WaitingChangeSet, WaitingChangeSet__Output as _keeper_v1_WaitingChangeSet__Output } from './keeper/v1/WaitingChangeSet.js';
import type { WatchView as _keeper_v1_WatchView, WatchView__Output as _keeper_v1_WatchView__Output } from './keeper/v1/WatchView.js';

type SubtypeConstructor<Constructor extends new (...args: any) => any, Subtype> = {
  new(...args: ConstructorParameters<Constructor>): Subtype;
};

export interface ProtoGrpcType {
  keeper: {
    v1: {
      ActionRequest: MessageTypeDefinition<_keeper_v1_ActionRequest, _keeper_v1_ActionRequest__Output>
      ActionView: MessageTypeDefinition<_keeper_v1_ActionView, _keeper_v1_ActionView__Output>
      AgentAbility: MessageTypeDefinition<_keeper_v1_AgentAbility, _keeper_v1_AgentAbility__Output>
      AgentAnswer: MessageTypeDefinition<_keeper_v1_AgentAnswer, _keeper_v1_AgentAnswer__Output>
      AgentAnswerRequest: MessageTypeDefinition<_keeper_v1_AgentAnswerRequest, _keeper_v1_AgentAnswerRequest__Output>
      AgentAnswerResponse: MessageTypeDefinition<_keeper_v1_AgentAnswerResponse, _keeper_v1_AgentAnswerResponse__Output>
      AgentArtefact: MessageTypeDefinition<_keeper_v1_AgentArtefact, _keeper_v1_AgentArtefact__Output>
      AgentAsk: MessageTypeDefinition<_keeper_v1_AgentAsk, _keeper_v1_AgentAsk__Output>
      AgentBinding: MessageTypeDefinition<_keeper_v1_AgentBinding, _keeper_v1_AgentBinding__Output>
      AgentBindingList: MessageTypeDefinition<_keeper_v1_AgentBindingList, _keeper_v1_AgentBindingList__Output>
      AgentDrain: MessageTypeDefinition<_keeper_v1_AgentDrain, _keeper_v1_AgentDrain__Output>
      AgentEndedSession: MessageTypeDefinition<_keeper_v1_AgentEndedSession, _keeper_v1_AgentEndedSession__Output>
      AgentEnvSecrets: MessageTypeDefinition<_keeper_v1_AgentEnvSecrets, _keeper_v1_AgentEnvSecrets__Output>
      AgentExit: MessageTypeDefinition<_keeper_v1_AgentExit, _keeper_v1_AgentExit__Output>
      AgentFetched: MessageTypeDefinition<_keeper_v1_AgentFetched, _keeper_v1_AgentFetched__Output>
      AgentFollow: MessageTypeDefinition<_keeper_v1_AgentFollow, _keeper_v1_AgentFollow__Output>
      AgentHighMemory: MessageTypeDefinition<_keeper_v1_AgentHighMemory, _keeper_v1_AgentHighMemory__Output>
      AgentHolder: MessageTypeDefinition<_keeper_v1_AgentHolder, _keeper_v1_AgentHolder__Output>
      AgentHolderSlot: MessageTypeDefinition<_keeper_v1_AgentHolderSlot, _keeper_v1_AgentHolderSlot__Output>
      AgentInventory: MessageTypeDefinition<_keeper_v1_AgentInventory, _keeper_v1_AgentInventory__Output>
      AgentJobReport: MessageTypeDefinition<_keeper_v1_AgentJobReport, _keeper_v1_AgentJobReport__Output>
      AgentJobRules: MessageTypeDefinition<_keeper_v1_AgentJobRules, _keeper_v1_AgentJobRules__Output>
      AgentJobRun: MessageTypeDefinition<_keeper_v1_AgentJobRun, _keeper_v1_AgentJobRun__Output>
      AgentLogLimits: MessageTypeDefinition<_keeper_v1_AgentLogLimits, _keeper_v1_AgentLogLimits__Output>
      AgentLogPage: MessageTypeDefinition<_keeper_v1_AgentLogPage, _keeper_v1_AgentLogPage__Output>
      AgentLogin: MessageTypeDefinition<_keeper_v1_AgentLogin, _keeper_v1_AgentLogin__Output>
      AgentLoginAnswer: MessageTypeDefinition<_keeper_v1_AgentLoginAnswer, _keeper_v1_AgentLoginAnswer__Output>
      AgentMessage: MessageTypeDefinition<_keeper_v1_AgentMessage, _keeper_v1_AgentMessage__Output>
      AgentOrder: MessageTypeDefinition<_keeper_v1_AgentOrder, _keeper_v1_AgentOrder__Output>
      AgentPathList: MessageTypeDefinition<_keeper_v1_AgentPathList, _keeper_v1_AgentPathList__Output>
      AgentProgram: MessageTypeDefinition<_keeper_v1_AgentProgram, _keeper_v1_AgentProgram__Output>
      AgentProgramLimits: MessageTypeDefinition<_keeper_v1_AgentProgramLimits, _keeper_v1_AgentProgramLimits__Output>
      AgentQuestion: MessageTypeDefinition<_keeper_v1_AgentQuestion, _keeper_v1_AgentQuestion__Output>
      AgentQuestionsRequest: MessageTypeDefinition<_keeper_v1_AgentQuestionsRequest, _keeper_v1_AgentQuestionsRequest__Output>
      AgentReport: MessageTypeDefinition<_keeper_v1_AgentReport, _keeper_v1_AgentReport__Output>
      AgentRun: MessageTypeDefinition<_keeper_v1_AgentRun, _keeper_v1_AgentRun__Output>
      AgentSecrets: MessageTypeDefinition<_keeper_v1_AgentSecrets, _keeper_v1_AgentSecrets__Output>
      AgentSlotHeir: MessageTypeDefinition<_keeper_v1_AgentSlotHeir, _keeper_v1_AgentSlotHeir__Output>
      AgentStack: MessageTypeDefinition<_keeper_v1_AgentStack, _keeper_v1_AgentStack__Output>
      AgentTrial: MessageTypeDefinition<_keeper_v1_AgentTrial, _keeper_v1_AgentTrial__Output>
      AgentTrialList: MessageTypeDefinition<_keeper_v1_AgentTrialList, _keeper_v1_AgentTrialList__Output>
      AgentTrialResult: MessageTypeDefinition<_keeper_v1_AgentTrialResult, _keeper_v1_AgentTrialResult__Output>
      AgentUsage: MessageTypeDefinition<_keeper_v1_AgentUsage, _keeper_v1_AgentUsage__Output>
      AgentUsageMap: MessageTypeDefinition<_keeper_v1_AgentUsageMap, _keeper_v1_AgentUsageMap__Output>
      AgentWantedArtefact: MessageTypeDefinition<_keeper_v1_AgentWantedArtefact, _keeper_v1_AgentWantedArtefact__Output>
      CanaryProfiles: MessageTypeDefinition<_keeper_v1_CanaryProfiles, _keeper_v1_CanaryProfiles__Output>
      ChangeDataRequest: MessageTypeDefinition<_keeper_v1_ChangeDataRequest, _keeper_v1_ChangeDataRequest__Output>
      ChangeDataResponse: MessageTypeDefinition<_keeper_v1_ChangeDataResponse, _keeper_v1_ChangeDataResponse__Output>
      ChangeHostRequest: MessageTypeDefinition<_keeper_v1_ChangeHostRequest, _keeper_v1_ChangeHostRequest__Output>
      ChangeHostResponse: MessageTypeDefinition<_keeper_v1_ChangeHostResponse, _keeper_v1_ChangeHostResponse__Output>
      ChangeVerdict: MessageTypeDefinition<_keeper_v1_ChangeVerdict, _keeper_v1_ChangeVerdict__Output>
      DataFolderView: MessageTypeDefinition<_keeper_v1_DataFolderView, _keeper_v1_DataFolderView__Output>
      DataFoldersRequest: MessageTypeDefinition<_keeper_v1_DataFoldersRequest, _keeper_v1_DataFoldersRequest__Output>
      DataFoldersResponse: MessageTypeDefinition<_keeper_v1_DataFoldersResponse, _keeper_v1_DataFoldersResponse__Output>
      Deploy: SubtypeConstructor<typeof grpc.Client, _keeper_v1_DeployClient> & { service: _keeper_v1_DeployDefinition }
      ExitView: MessageTypeDefinition<_keeper_v1_ExitView, _keeper_v1_ExitView__Output>
      HostView: MessageTypeDefinition<_keeper_v1_HostView, _keeper_v1_HostView__Output>
      HostsRequest: MessageTypeDefinition<_keeper_v1_HostsRequest, _keeper_v1_HostsRequest__Output>
      HostsResponse: MessageTypeDefinition<_keeper_v1_HostsResponse, _keeper_v1_HostsResponse__Output>
      JobRun: MessageTypeDefinition<_keeper_v1_JobRun, _keeper_v1_JobRun__Output>
      KeptExit: MessageTypeDefinition<_keeper_v1_KeptExit, _keeper_v1_KeptExit__Output>
      KeptExitList: MessageTypeDefinition<_keeper_v1_KeptExitList, _keeper_v1_KeptExitList__Output>
      LogsRequest: MessageTypeDefinition<_keeper_v1_LogsRequest, _keeper_v1_LogsRequest__Output>
      LogsResponse: MessageTypeDefinition<_keeper_v1_LogsResponse, _keeper_v1_LogsResponse__Output>
      PauseRolloutRequest: MessageTypeDefinition<_keeper_v1_PauseRolloutRequest, _keeper_v1_PauseRolloutRequest__Output>
      PlacementUsage: MessageTypeDefinition<_keeper_v1_PlacementUsage, _keeper_v1_PlacementUsage__Output>
      PlacementView: MessageTypeDefinition<_keeper_v1_PlacementView, _keeper_v1_PlacementView__Output>
      PlacementsRequest: MessageTypeDefinition<_keeper_v1_PlacementsRequest, _keeper_v1_PlacementsRequest__Output>
      PlacementsResponse: MessageTypeDefinition<_keeper_v1_PlacementsResponse, _keeper_v1_PlacementsResponse__Output>
      PlannedRollout: MessageTypeDefinition<_keeper_v1_PlannedRollout, _keeper_v1_PlannedRollout__Output>
      PlannedStep: MessageTypeDefinition<_keeper_v1_PlannedStep, _keeper_v1_PlannedStep__Output>
      PlannedWatch: MessageTypeDefinition<_keeper_v1_PlannedWatch, _keeper_v1_PlannedWatch__Output>
      ProcessCause: MessageTypeDefinition<_keeper_v1_ProcessCause, _keeper_v1_ProcessCause__Output>
      ProcessStack: MessageTypeDefinition<_keeper_v1_ProcessStack, _keeper_v1_ProcessStack__Output>
      RestartRequest: MessageTypeDefinition<_keeper_v1_RestartRequest, _keeper_v1_RestartRequest__Output>
      RestartResponse: MessageTypeDefinition<_keeper_v1_RestartResponse, _keeper_v1_RestartResponse__Output>
      RolloutList: MessageTypeDefinition<_keeper_v1_RolloutList, _keeper_v1_RolloutList__Output>
      RolloutView: MessageTypeDefinition<_keeper_v1_RolloutView, _keeper_v1_RolloutView__Output>
      Rollouts: SubtypeConstructor<typeof grpc.Client, _keeper_v1_RolloutsClient> & { service: _keeper_v1_RolloutsDefinition }
      RolloutsRequest: MessageTypeDefinition<_keeper_v1_RolloutsRequest, _keeper_v1_RolloutsRequest__Output>
      RunsRequest: MessageTypeDefinition<_keeper_v1_RunsRequest, _keeper_v1_RunsRequest__Output>
      RunsResponse: MessageTypeDefinition<_keeper_v1_RunsResponse, _keeper_v1_RunsResponse__Output>
      Scalar: MessageTypeDefinition<_keeper_v1_Scalar, _keeper_v1_Scalar__Output>
      ScalarList: MessageTypeDefinition<_keeper_v1_ScalarList, _keeper_v1_ScalarList__Output>
      ScalarMap: MessageTypeDefinition<_keeper_v1_ScalarMap, _keeper_v1_ScalarMap__Output>
      StackFrame: MessageTypeDefinition<_keeper_v1_StackFrame, _keeper_v1_StackFrame__Output>
      StackThread: MessageTypeDefinition<_keeper_v1_StackThread, _keeper_v1_StackThread__Output>
      TextMap: MessageTypeDefinition<_keeper_v1_TextMap, _keeper_v1_TextMap__Output>
      TroubledProcess: MessageTypeDefinition<_keeper_v1_TroubledProcess, _keeper_v1_TroubledProcess__Output>
      WaitingChangeSet: MessageTypeDefinition<_keeper_v1_WaitingChangeSet, _keeper_v1_WaitingChangeSet__Output>
      WatchView: MessageTypeDefinition<_keeper_v1_WatchView, _keeper_v1_WatchView__Output>
    }
  }
}


import type * as grpc from '@grpc/grpc-js';
import type { MessageTypeDefinition } from '@grpc/proto-loader';

import type { AgentAbility as _keeper_v1_AgentAbility, AgentAbility__Output as _keeper_v1_AgentAbility__Output } from './keeper/v1/AgentAbility.js';
import type { AgentAnswer as _keeper_v1_AgentAnswer, AgentAnswer__Output as _keeper_v1_AgentAnswer__Output } from './keeper/v1/AgentAnswer.js';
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
import type { ExitsRequest as _keeper_v1_ExitsRequest, ExitsRequest__Output as _keeper_v1_ExitsRequest__Output } from './keeper/v1/ExitsRequest.js';
import type { ExitsResponse as _keeper_v1_ExitsResponse, ExitsResponse__Output as _keeper_v1_ExitsResponse__Output } from './keeper/v1/ExitsResponse.js';
import type { KeptExit as _keeper_v1_KeptExit, KeptExit__Output as _keeper_v1_KeptExit__Output } from './keeper/v1/KeptExit.js';
import type { KeptExitList as _keeper_v1_KeptExitList, KeptExitList__Output as _keeper_v1_KeptExitList__Output } from './keeper/v1/KeptExitList.js';
import type { OfferStackRequest as _keeper_v1_OfferStackRequest, OfferStackRequest__Output as _keeper_v1_OfferStackRequest__Output } from './keeper/v1/OfferStackRequest.js';
import type { OfferStackResponse as _keeper_v1_OfferStackResponse, OfferStackResponse__Output as _keeper_v1_OfferStackResponse__Output } from './keeper/v1/OfferStackResponse.js';
import type { ProcessCause as _keeper_v1_ProcessCause, ProcessCause__Output as _keeper_v1_ProcessCause__Output } from './keeper/v1/ProcessCause.js';
import type { ProcessStack as _keeper_v1_ProcessStack, ProcessStack__Output as _keeper_v1_ProcessStack__Output } from './keeper/v1/ProcessStack.js';
import type { Scalar as _keeper_v1_Scalar, Scalar__Output as _keeper_v1_Scalar__Output } from './keeper/v1/Scalar.js';
import type { ScalarList as _keeper_v1_ScalarList, ScalarList__Output as _keeper_v1_ScalarList__Output } from './keeper/v1/ScalarList.js';
import type { ScalarMap as _keeper_v1_ScalarMap, ScalarMap__Output as _keeper_v1_ScalarMap__Output } from './keeper/v1/ScalarMap.js';
import type { StackFrame as _keeper_v1_StackFrame, StackFrame__Output as _keeper_v1_StackFrame__Output } from './keeper/v1/StackFrame.js';
import type { StackThread as _keeper_v1_StackThread, StackThread__Output as _keeper_v1_StackThread__Output } from './keeper/v1/StackThread.js';
import type { StacksClient as _keeper_v1_StacksClient, StacksDefinition as _keeper_v1_StacksDefinition } from './keeper/v1/Stacks.js';
import type { TakeStacksRequest as _keeper_v1_TakeStacksRequest, TakeStacksRequest__Output as _keeper_v1_TakeStacksRequest__Output } from './keeper/v1/TakeStacksRequest.js';
import type { TakeStacksResponse as _keeper_v1_TakeStacksResponse, TakeStacksResponse__Output as _keeper_v1_TakeStacksResponse__Output } from './keeper/v1/TakeStacksResponse.js';
import type { TextMap as _keeper_v1_TextMap, TextMap__Output as _keeper_v1_TextMap__Output } from './keeper/v1/TextMap.js';

type SubtypeConstructor<Constructor extends new (...args: any) => any, Subtype> = {
  new(...args: ConstructorParameters<Constructor>): Subtype;
};

export interface ProtoGrpcType {
  keeper: {
    v1: {
      AgentAbility: MessageTypeDefinition<_keeper_v1_AgentAbility, _keeper_v1_AgentAbility__Output>
      AgentAnswer: MessageTypeDefinition<_keeper_v1_AgentAnswer, _keeper_v1_AgentAnswer__Output>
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
      ExitsRequest: MessageTypeDefinition<_keeper_v1_ExitsRequest, _keeper_v1_ExitsRequest__Output>
      ExitsResponse: MessageTypeDefinition<_keeper_v1_ExitsResponse, _keeper_v1_ExitsResponse__Output>
      KeptExit: MessageTypeDefinition<_keeper_v1_KeptExit, _keeper_v1_KeptExit__Output>
      KeptExitList: MessageTypeDefinition<_keeper_v1_KeptExitList, _keeper_v1_KeptExitList__Output>
      OfferStackRequest: MessageTypeDefinition<_keeper_v1_OfferStackRequest, _keeper_v1_OfferStackRequest__Output>
      OfferStackResponse: MessageTypeDefinition<_keeper_v1_OfferStackResponse, _keeper_v1_OfferStackResponse__Output>
      ProcessCause: MessageTypeDefinition<_keeper_v1_ProcessCause, _keeper_v1_ProcessCause__Output>
      ProcessStack: MessageTypeDefinition<_keeper_v1_ProcessStack, _keeper_v1_ProcessStack__Output>
      Scalar: MessageTypeDefinition<_keeper_v1_Scalar, _keeper_v1_Scalar__Output>
      ScalarList: MessageTypeDefinition<_keeper_v1_ScalarList, _keeper_v1_ScalarList__Output>
      ScalarMap: MessageTypeDefinition<_keeper_v1_ScalarMap, _keeper_v1_ScalarMap__Output>
      StackFrame: MessageTypeDefinition<_keeper_v1_StackFrame, _keeper_v1_StackFrame__Output>
      StackThread: MessageTypeDefinition<_keeper_v1_StackThread, _keeper_v1_StackThread__Output>
      Stacks: SubtypeConstructor<typeof grpc.Client, _keeper_v1_StacksClient> & { service: _keeper_v1_StacksDefinition }
      TakeStacksRequest: MessageTypeDefinition<_keeper_v1_TakeStacksRequest, _keeper_v1_TakeStacksRequest__Output>
      TakeStacksResponse: MessageTypeDefinition<_keeper_v1_TakeStacksResponse, _keeper_v1_TakeStacksResponse__Output>
      TextMap: MessageTypeDefinition<_keeper_v1_TextMap, _keeper_v1_TextMap__Output>
    }
  }
}


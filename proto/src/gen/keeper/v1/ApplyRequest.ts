// Original file: proto/keeper/v1/admin.proto

import type { ApplyHeader as _keeper_v1_ApplyHeader, ApplyHeader__Output as _keeper_v1_ApplyHeader__Output } from '../../keeper/v1/ApplyHeader.js';
import type { ApplyFile as _keeper_v1_ApplyFile, ApplyFile__Output as _keeper_v1_ApplyFile__Output } from '../../keeper/v1/ApplyFile.js';
import type { Diagnostic as _keeper_v1_Diagnostic, Diagnostic__Output as _keeper_v1_Diagnostic__Output } from '../../keeper/v1/Diagnostic.js';
import type { TreeParts as _keeper_v1_TreeParts, TreeParts__Output as _keeper_v1_TreeParts__Output } from '../../keeper/v1/TreeParts.js';

export interface ApplyRequest {
  'header'?: (_keeper_v1_ApplyHeader | null);
  'file'?: (_keeper_v1_ApplyFile | null);
  'problem'?: (_keeper_v1_Diagnostic | null);
  'parts'?: (_keeper_v1_TreeParts | null);
  'kind'?: "header"|"file"|"problem"|"parts";
}

export interface ApplyRequest__Output {
  'header'?: (_keeper_v1_ApplyHeader__Output | null);
  'file'?: (_keeper_v1_ApplyFile__Output | null);
  'problem'?: (_keeper_v1_Diagnostic__Output | null);
  'parts'?: (_keeper_v1_TreeParts__Output | null);
  'kind'?: "header"|"file"|"problem"|"parts";
}

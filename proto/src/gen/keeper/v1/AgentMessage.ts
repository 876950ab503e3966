// Original file: proto/keeper/v1/agent.proto

import type { AgentOrder as _keeper_v1_AgentOrder, AgentOrder__Output as _keeper_v1_AgentOrder__Output } from '../../keeper/v1/AgentOrder.js';
import type { AgentInventory as _keeper_v1_AgentInventory, AgentInventory__Output as _keeper_v1_AgentInventory__Output } from '../../keeper/v1/AgentInventory.js';
import type { AgentSecrets as _keeper_v1_AgentSecrets, AgentSecrets__Output as _keeper_v1_AgentSecrets__Output } from '../../keeper/v1/AgentSecrets.js';
import type { AgentAsk as _keeper_v1_AgentAsk, AgentAsk__Output as _keeper_v1_AgentAsk__Output } from '../../keeper/v1/AgentAsk.js';

export interface AgentMessage {
  'order'?: (_keeper_v1_AgentOrder | null);
  'inventory'?: (_keeper_v1_AgentInventory | null);
  'secrets'?: (_keeper_v1_AgentSecrets | null);
  'ask'?: (_keeper_v1_AgentAsk | null);
  'kind'?: "order"|"inventory"|"secrets"|"ask";
}

export interface AgentMessage__Output {
  'order'?: (_keeper_v1_AgentOrder__Output | null);
  'inventory'?: (_keeper_v1_AgentInventory__Output | null);
  'secrets'?: (_keeper_v1_AgentSecrets__Output | null);
  'ask'?: (_keeper_v1_AgentAsk__Output | null);
  'kind'?: "order"|"inventory"|"secrets"|"ask";
}

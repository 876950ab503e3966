// Original file: proto/keeper/v1/agent.proto

import type { Long } from '@grpc/proto-loader';

export interface AgentJobRules {
  'timeoutMs'?: (number | string | Long);
  'retries'?: (number | string | Long);
  'retryForMs'?: (number | string);
  '_timeoutMs'?: "timeoutMs";
  '_retries'?: "retries";
  '_retryForMs'?: "retryForMs";
}

export interface AgentJobRules__Output {
  'timeoutMs'?: (string);
  'retries'?: (string);
  'retryForMs'?: (number);
  '_timeoutMs'?: "timeoutMs";
  '_retries'?: "retries";
  '_retryForMs'?: "retryForMs";
}

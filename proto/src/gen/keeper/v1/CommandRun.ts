// Original file: proto/keeper/v1/calls.proto

import type { HandlerFence as _keeper_v1_HandlerFence, HandlerFence__Output as _keeper_v1_HandlerFence__Output } from '../../keeper/v1/HandlerFence.js';
import type { Long } from '@grpc/proto-loader';

export interface CommandRun {
  'id'?: (string);
  'call'?: (string);
  'target'?: (string);
  'labels'?: ({[key: string]: string});
  'name'?: (string);
  'argsJson'?: (string);
  'atOnce'?: (number | string | Long);
  'timeoutMs'?: (number | string | Long);
  'handler'?: (_keeper_v1_HandlerFence | null);
  '_target'?: "target";
  '_handler'?: "handler";
}

export interface CommandRun__Output {
  'id': (string);
  'call': (string);
  'target'?: (string);
  'labels': ({[key: string]: string});
  'name': (string);
  'argsJson': (string);
  'atOnce': (string);
  'timeoutMs': (string);
  'handler'?: (_keeper_v1_HandlerFence__Output | null);
  '_target'?: "target";
  '_handler'?: "handler";
}

// Original file: proto/keeper/v1/calls.proto

import type { EventProblem as _keeper_v1_EventProblem, EventProblem__Output as _keeper_v1_EventProblem__Output } from '../../keeper/v1/EventProblem.js';
import type { HeldSlot as _keeper_v1_HeldSlot, HeldSlot__Output as _keeper_v1_HeldSlot__Output } from '../../keeper/v1/HeldSlot.js';
import type { Long } from '@grpc/proto-loader';

export interface HandlerEvent {
  'id'?: (string);
  'kind'?: (string);
  'role'?: (string);
  'instance'?: (string);
  'configs'?: (string)[];
  'revision'?: (number | string | Long);
  'host'?: (string);
  'problem'?: (_keeper_v1_EventProblem | null);
  'labels'?: ({[key: string]: string});
  'slot'?: (_keeper_v1_HeldSlot | null);
  'schedule'?: (string);
  'atWallMs'?: (number | string | Long);
  '_role'?: "role";
  '_instance'?: "instance";
  '_revision'?: "revision";
  '_host'?: "host";
  '_problem'?: "problem";
  '_slot'?: "slot";
  '_schedule'?: "schedule";
  '_atWallMs'?: "atWallMs";
}

export interface HandlerEvent__Output {
  'id': (string);
  'kind': (string);
  'role'?: (string);
  'instance'?: (string);
  'configs': (string)[];
  'revision'?: (string);
  'host'?: (string);
  'problem'?: (_keeper_v1_EventProblem__Output | null);
  'labels': ({[key: string]: string});
  'slot'?: (_keeper_v1_HeldSlot__Output | null);
  'schedule'?: (string);
  'atWallMs'?: (string);
  '_role'?: "role";
  '_instance'?: "instance";
  '_revision'?: "revision";
  '_host'?: "host";
  '_problem'?: "problem";
  '_slot'?: "slot";
  '_schedule'?: "schedule";
  '_atWallMs'?: "atWallMs";
}

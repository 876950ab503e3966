// Original file: proto/keeper/v1/calls.proto

import type { EventFilter as _keeper_v1_EventFilter, EventFilter__Output as _keeper_v1_EventFilter__Output } from '../../keeper/v1/EventFilter.js';
import type { Schedule as _keeper_v1_Schedule, Schedule__Output as _keeper_v1_Schedule__Output } from '../../keeper/v1/Schedule.js';

export interface HandlersServe {
  'strategies'?: (string)[];
  'events'?: (_keeper_v1_EventFilter)[];
  'schedules'?: (_keeper_v1_Schedule)[];
}

export interface HandlersServe__Output {
  'strategies': (string)[];
  'events': (_keeper_v1_EventFilter__Output)[];
  'schedules': (_keeper_v1_Schedule__Output)[];
}

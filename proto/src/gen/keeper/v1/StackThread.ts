// Original file: proto/keeper/v1/agent.proto

import type { StackFrame as _keeper_v1_StackFrame, StackFrame__Output as _keeper_v1_StackFrame__Output } from '../../keeper/v1/StackFrame.js';

export interface StackThread {
  'count'?: (number);
  'frames'?: (_keeper_v1_StackFrame)[];
  'omittedFrames'?: (number);
}

export interface StackThread__Output {
  'count': (number);
  'frames': (_keeper_v1_StackFrame__Output)[];
  'omittedFrames': (number);
}

// Original file: proto/keeper/v1/agent.proto


export interface StackFrame {
  'name'?: (string);
  'file'?: (string);
  'line'?: (number);
}

export interface StackFrame__Output {
  'name': (string);
  'file': (string);
  'line': (number);
}

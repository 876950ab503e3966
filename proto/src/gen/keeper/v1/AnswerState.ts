// Original file: proto/keeper/v1/calls.proto

export const AnswerState = {
  ANSWER_STATE_UNSPECIFIED: 'ANSWER_STATE_UNSPECIFIED',
  ANSWER_STATE_DONE: 'ANSWER_STATE_DONE',
  ANSWER_STATE_FAILED: 'ANSWER_STATE_FAILED',
  ANSWER_STATE_REFUSED: 'ANSWER_STATE_REFUSED',
  ANSWER_STATE_UNKNOWN: 'ANSWER_STATE_UNKNOWN',
} as const;

export type AnswerState =
  | 'ANSWER_STATE_UNSPECIFIED'
  | 0
  | 'ANSWER_STATE_DONE'
  | 1
  | 'ANSWER_STATE_FAILED'
  | 2
  | 'ANSWER_STATE_REFUSED'
  | 3
  | 'ANSWER_STATE_UNKNOWN'
  | 4

export type AnswerState__Output = typeof AnswerState[keyof typeof AnswerState]

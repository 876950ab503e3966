// Original file: proto/keeper/v1/life.proto

export const LifeState = {
  LIFE_STATE_JOINED: 'LIFE_STATE_JOINED',
  LIFE_STATE_STANDBY: 'LIFE_STATE_STANDBY',
  LIFE_STATE_STARTING: 'LIFE_STATE_STARTING',
  LIFE_STATE_ACTIVE: 'LIFE_STATE_ACTIVE',
  LIFE_STATE_DRAINING: 'LIFE_STATE_DRAINING',
  LIFE_STATE_STOPPING: 'LIFE_STATE_STOPPING',
} as const;

export type LifeState =
  | 'LIFE_STATE_JOINED'
  | 0
  | 'LIFE_STATE_STANDBY'
  | 1
  | 'LIFE_STATE_STARTING'
  | 2
  | 'LIFE_STATE_ACTIVE'
  | 3
  | 'LIFE_STATE_DRAINING'
  | 4
  | 'LIFE_STATE_STOPPING'
  | 5

export type LifeState__Output = typeof LifeState[keyof typeof LifeState]

// Original file: proto/keeper/v1/calls.proto

export const ProfileKind = {
  PROFILE_KIND_UNSPECIFIED: 'PROFILE_KIND_UNSPECIFIED',
  PROFILE_KIND_CPU: 'PROFILE_KIND_CPU',
  PROFILE_KIND_HEAP: 'PROFILE_KIND_HEAP',
  PROFILE_KIND_GOROUTINE: 'PROFILE_KIND_GOROUTINE',
  PROFILE_KIND_MUTEX: 'PROFILE_KIND_MUTEX',
} as const;

export type ProfileKind =
  | 'PROFILE_KIND_UNSPECIFIED'
  | 0
  | 'PROFILE_KIND_CPU'
  | 1
  | 'PROFILE_KIND_HEAP'
  | 2
  | 'PROFILE_KIND_GOROUTINE'
  | 3
  | 'PROFILE_KIND_MUTEX'
  | 4

export type ProfileKind__Output = typeof ProfileKind[keyof typeof ProfileKind]

// Original file: proto/keeper/v1/session.proto

export const TypeKind = {
  TYPE_KIND_WHOLE: 'TYPE_KIND_WHOLE',
  TYPE_KIND_STRUCT: 'TYPE_KIND_STRUCT',
  TYPE_KIND_MAP: 'TYPE_KIND_MAP',
  TYPE_KIND_LIST: 'TYPE_KIND_LIST',
} as const;

export type TypeKind =
  | 'TYPE_KIND_WHOLE'
  | 0
  | 'TYPE_KIND_STRUCT'
  | 1
  | 'TYPE_KIND_MAP'
  | 2
  | 'TYPE_KIND_LIST'
  | 3

export type TypeKind__Output = typeof TypeKind[keyof typeof TypeKind]

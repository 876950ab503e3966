// Original file: proto/keeper/v1/calls.proto


export interface StrategyQuestion {
  'role'?: (string);
  'strategy'?: (string);
  'key'?: (string);
  'count'?: (number);
  'near'?: ({[key: string]: string});
  'except'?: ({[key: string]: string});
  '_key'?: "key";
}

export interface StrategyQuestion__Output {
  'role': (string);
  'strategy': (string);
  'key'?: (string);
  'count': (number);
  'near': ({[key: string]: string});
  'except': ({[key: string]: string});
  '_key'?: "key";
}

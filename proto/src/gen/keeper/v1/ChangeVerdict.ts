// Original file: proto/keeper/v1/rollout.proto


export interface ChangeVerdict {
  'state'?: (string);
  'cause'?: (string);
  'reason'?: (string);
  'role'?: (string);
  'changed'?: (number);
  'changedWell'?: (number);
  'unchanged'?: (number);
  'unchangedWell'?: (number);
  'sickBefore'?: (string)[];
  'sickBeforeCount'?: (number);
  'doubted'?: (string)[];
  'idleStandbys'?: (number);
}

export interface ChangeVerdict__Output {
  'state': (string);
  'cause': (string);
  'reason': (string);
  'role': (string);
  'changed': (number);
  'changedWell': (number);
  'unchanged': (number);
  'unchangedWell': (number);
  'sickBefore': (string)[];
  'sickBeforeCount': (number);
  'doubted': (string)[];
  'idleStandbys': (number);
}

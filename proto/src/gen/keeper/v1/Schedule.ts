// Original file: proto/keeper/v1/calls.proto


export interface Schedule {
  'cron'?: (string);
  'timeZone'?: (string);
}

export interface Schedule__Output {
  'cron': (string);
  'timeZone': (string);
}

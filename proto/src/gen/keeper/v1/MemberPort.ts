// Original file: proto/keeper/v1/zookeeper.proto


export interface MemberPort {
  'member'?: (string);
  'requestBytesMax'?: (number);
  'timeoutMsMin'?: (number);
  'timeoutMsMax'?: (number);
}

export interface MemberPort__Output {
  'member': (string);
  'requestBytesMax': (number);
  'timeoutMsMin': (number);
  'timeoutMsMax': (number);
}

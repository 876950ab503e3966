// Original file: proto/keeper/v1/session.proto


export interface HistogramBucket {
  'upperBound'?: (number | string);
  'count'?: (number | string);
}

export interface HistogramBucket__Output {
  'upperBound': (number);
  'count': (number);
}

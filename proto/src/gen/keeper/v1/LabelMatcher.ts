// Original file: proto/keeper/v1/life.proto


export interface LabelMatcher {
  'label'?: (string);
  'value'?: (string);
  'isRegex'?: (boolean);
  'isNegated'?: (boolean);
}

export interface LabelMatcher__Output {
  'label': (string);
  'value': (string);
  'isRegex': (boolean);
  'isNegated': (boolean);
}

// Original file: proto/keeper/v1/stacks.proto


export interface OfferStackResponse {
  'id'?: (string);
}

export interface OfferStackResponse__Output {
  'id': (string);
}

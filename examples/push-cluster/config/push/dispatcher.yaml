addresses: 3
regions: { north: bj, south: sh }
networks: { telecom: telecom, unicom: unicom, mobile: unicom }

// Generated from the .proto files by `npm run generate`.
export const descriptor: object = {
 "nested": {
  "keeper": {
   "nested": {
    "v1": {
     "options": {
      "go_package": "keeper/v1;keeperv1"
     },
     "nested": {
      "KeyValue": {
       "fields": {
        "key": {
         "type": "bytes",
         "id": 1
        },
        "createRevision": {
         "type": "uint64",
         "id": 2
        },
        "modRevision": {
         "type": "uint64",
         "id": 3
        },
        "version": {
         "type": "uint64",
         "id": 4
        },
        "value": {
         "type": "bytes",
         "id": 5
        },
        "lease": {
         "type": "sfixed64",
         "id": 6
        }
       }
      },
      "RangeRequest": {
       "fields": {
        "key": {
         "type": "bytes",
         "id": 1
        },
        "rangeEnd": {
         "type": "bytes",
         "id": 2
        },
        "limit": {
         "type": "uint32",
         "id": 3
        },
        "revision": {
         "type": "uint64",
         "id": 4
        },
        "keysOnly": {
         "type": "bool",
         "id": 5
        },
        "countOnly": {
         "type": "bool",
         "id": 6
        },
        "serializable": {
         "type": "bool",
         "id": 7
        },
        "withoutCount": {
         "type": "bool",
         "id": 8
        }
       }
      },
      "RangeResponse": {
       "fields": {
        "kvs": {
         "rule": "repeated",
         "type": "KeyValue",
         "id": 1
        },
        "more": {
         "type": "bool",
         "id": 2
        },
        "count": {
         "type": "uint64",
         "id": 3
        },
        "revision": {
         "type": "uint64",
         "id": 4
        }
       }
      },
      "PutRequest": {
       "fields": {
        "key": {
         "type": "bytes",
         "id": 1
        },
        "value": {
         "type": "bytes",
         "id": 2
        },
        "lease": {
         "type": "sfixed64",
         "id": 3
        },
        "prevKv": {
         "type": "bool",
         "id": 4
        }
       }
      },
      "DeleteRequest": {
       "fields": {
        "key": {
         "type": "bytes",
         "id": 1
        },
        "rangeEnd": {
         "type": "bytes",
         "id": 2
        },
        "prevKv": {
         "type": "bool",
         "id": 3
        }
       }
      },
      "Compare": {
       "fields": {
        "key": {
         "type": "bytes",
         "id": 1
        },
        "target": {
         "type": "Target",
         "id": 2
        },
        "comparison": {
         "type": "Comparison",
         "id": 3
        },
        "number": {
         "type": "uint64",
         "id": 4
        },
        "value": {
         "type": "bytes",
         "id": 5
        },
        "lease": {
         "type": "sfixed64",
         "id": 6
        }
       },
       "nested": {
        "Comparison": {
         "values": {
          "EQUAL": 0,
          "GREATER": 1,
          "LESS": 2,
          "NOT_EQUAL": 3
         }
        },
        "Target": {
         "values": {
          "VERSION": 0,
          "CREATE": 1,
          "MOD": 2,
          "VALUE": 3,
          "LEASE": 4
         }
        }
       }
      },
      "Operation": {
       "oneofs": {
        "body": {
         "oneof": [
          "put",
          "delete",
          "range"
         ]
        }
       },
       "fields": {
        "put": {
         "type": "PutRequest",
         "id": 1
        },
        "delete": {
         "type": "DeleteRequest",
         "id": 2
        },
        "range": {
         "type": "RangeRequest",
         "id": 3
        }
       }
      },
      "TxnRequest": {
       "fields": {
        "compares": {
         "rule": "repeated",
         "type": "Compare",
         "id": 1
        },
        "success": {
         "rule": "repeated",
         "type": "Operation",
         "id": 2
        },
        "failure": {
         "rule": "repeated",
         "type": "Operation",
         "id": 3
        }
       }
      },
      "TxnResponse": {
       "fields": {
        "succeeded": {
         "type": "bool",
         "id": 1
        },
        "results": {
         "rule": "repeated",
         "type": "OperationResult",
         "id": 2
        }
       }
      },
      "OperationResult": {
       "oneofs": {
        "body": {
         "oneof": [
          "put",
          "delete",
          "range"
         ]
        }
       },
       "fields": {
        "put": {
         "type": "PutResult",
         "id": 1
        },
        "delete": {
         "type": "DeleteResult",
         "id": 2
        },
        "range": {
         "type": "RangeResponse",
         "id": 3
        }
       }
      },
      "PutResult": {
       "fields": {
        "prevKv": {
         "type": "KeyValue",
         "id": 1
        }
       }
      },
      "DeleteResult": {
       "fields": {
        "deleted": {
         "type": "uint64",
         "id": 1
        },
        "prevKvs": {
         "rule": "repeated",
         "type": "KeyValue",
         "id": 2
        }
       }
      },
      "LeaseGrantRequest": {
       "fields": {
        "id": {
         "type": "sfixed64",
         "id": 1
        },
        "ttlSeconds": {
         "type": "uint32",
         "id": 2
        }
       }
      },
      "LeaseGrantResponse": {
       "fields": {
        "id": {
         "type": "sfixed64",
         "id": 1
        },
        "ttlSeconds": {
         "type": "uint32",
         "id": 2
        }
       }
      },
      "LeaseRevokeRequest": {
       "fields": {
        "id": {
         "type": "sfixed64",
         "id": 1
        }
       }
      },
      "LeaseRevokeResponse": {
       "fields": {}
      },
      "LeaseKeepAliveRequest": {
       "fields": {
        "id": {
         "type": "sfixed64",
         "id": 1
        }
       }
      },
      "LeaseKeepAliveResponse": {
       "fields": {
        "id": {
         "type": "sfixed64",
         "id": 1
        },
        "ttlSeconds": {
         "type": "uint32",
         "id": 2
        }
       }
      },
      "KvWatchRequest": {
       "fields": {
        "key": {
         "type": "bytes",
         "id": 1
        },
        "rangeEnd": {
         "type": "bytes",
         "id": 2
        },
        "startRevision": {
         "type": "uint64",
         "id": 3
        },
        "prevKv": {
         "type": "bool",
         "id": 4
        },
        "storeEpoch": {
         "type": "uint64",
         "id": 5
        }
       }
      },
      "KvWatchResponse": {
       "fields": {
        "revision": {
         "type": "uint64",
         "id": 1
        },
        "events": {
         "rule": "repeated",
         "type": "KvEvent",
         "id": 2
        },
        "created": {
         "type": "bool",
         "id": 3
        },
        "storeEpoch": {
         "type": "uint64",
         "id": 4
        }
       }
      },
      "KvEvent": {
       "fields": {
        "deleted": {
         "type": "bool",
         "id": 1
        },
        "kv": {
         "type": "KeyValue",
         "id": 2
        },
        "prevKv": {
         "type": "KeyValue",
         "id": 3
        }
       }
      },
      "Life": {
       "oneofs": {
        "_weight": {
         "oneof": [
          "weight"
         ]
        }
       },
       "fields": {
        "state": {
         "type": "LifeState",
         "id": 1
        },
        "epoch": {
         "type": "uint64",
         "id": 2
        },
        "load": {
         "type": "uint32",
         "id": 3
        },
        "reason": {
         "type": "string",
         "id": 4
        },
        "needsSlot": {
         "type": "bool",
         "id": 5
        },
        "commands": {
         "rule": "repeated",
         "type": "CommandInfo",
         "id": 6
        },
        "sameCommands": {
         "type": "bool",
         "id": 7
        },
        "errors": {
         "type": "uint32",
         "id": 30
        },
        "probeFault": {
         "type": "string",
         "id": 31
        },
        "probes": {
         "type": "uint32",
         "id": 32
        },
        "metadata": {
         "keyType": "string",
         "type": "string",
         "id": 33
        },
        "weight": {
         "type": "uint32",
         "id": 34,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "CommandInfo": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "description": {
         "type": "string",
         "id": 2
        },
        "schemaJson": {
         "type": "string",
         "id": 3
        }
       }
      },
      "LifeState": {
       "values": {
        "LIFE_STATE_JOINED": 0,
        "LIFE_STATE_STANDBY": 1,
        "LIFE_STATE_STARTING": 2,
        "LIFE_STATE_ACTIVE": 3,
        "LIFE_STATE_DRAINING": 4,
        "LIFE_STATE_STOPPING": 5
       }
      },
      "Assignment": {
       "fields": {
        "stopped": {
         "type": "bool",
         "id": 1
        },
        "atOnce": {
         "type": "bool",
         "id": 2
        },
        "hasSlots": {
         "type": "bool",
         "id": 3
        },
        "slot": {
         "type": "uint32",
         "id": 4
        },
        "epoch": {
         "type": "uint64",
         "id": 5
        },
        "keepWhenCutOff": {
         "type": "bool",
         "id": 6
        },
        "startMs": {
         "type": "uint32",
         "id": 7
        },
        "drainMs": {
         "type": "uint32",
         "id": 8
        },
        "stopMs": {
         "type": "uint32",
         "id": 9
        },
        "reason": {
         "type": "string",
         "id": 10
        },
        "slots": {
         "type": "uint32",
         "id": 11
        },
        "resized": {
         "type": "bool",
         "id": 12
        },
        "sampled": {
         "rule": "repeated",
         "type": "MetricSelector",
         "id": 13
        },
        "counted": {
         "rule": "repeated",
         "type": "MetricSelector",
         "id": 14
        }
       }
      },
      "MetricSelector": {
       "fields": {
        "text": {
         "type": "string",
         "id": 1
        },
        "metric": {
         "type": "string",
         "id": 2
        },
        "matchers": {
         "rule": "repeated",
         "type": "LabelMatcher",
         "id": 3
        }
       }
      },
      "LabelMatcher": {
       "fields": {
        "label": {
         "type": "string",
         "id": 1
        },
        "value": {
         "type": "string",
         "id": 2
        },
        "isRegex": {
         "type": "bool",
         "id": 3
        },
        "isNegated": {
         "type": "bool",
         "id": 4
        }
       }
      },
      "Discover": {
       "fields": {
        "id": {
         "type": "uint64",
         "id": 1
        },
        "role": {
         "type": "string",
         "id": 2
        },
        "strategy": {
         "type": "string",
         "id": 3
        },
        "options": {
         "type": "bytes",
         "id": 4
        },
        "cancel": {
         "type": "bool",
         "id": 5
        },
        "withLoad": {
         "type": "bool",
         "id": 6
        },
        "inUse": {
         "rule": "repeated",
         "type": "string",
         "id": 7
        },
        "omissions": {
         "rule": "repeated",
         "type": "Omission",
         "id": 8
        }
       }
      },
      "Omission": {
       "fields": {
        "instance": {
         "type": "string",
         "id": 1
        },
        "reason": {
         "type": "string",
         "id": 2
        }
       }
      },
      "Presence": {
       "fields": {
        "role": {
         "type": "string",
         "id": 1
        },
        "delta": {
         "type": "bytes",
         "id": 2
        },
        "whole": {
         "type": "bool",
         "id": 3
        },
        "peers": {
         "rule": "repeated",
         "type": "Peer",
         "id": 4
        },
        "more": {
         "type": "bool",
         "id": 7
        },
        "slots": {
         "type": "uint32",
         "id": 6
        },
        "incomplete": {
         "type": "bool",
         "id": 8
        }
       }
      },
      "Peer": {
       "oneofs": {
        "_weight": {
         "oneof": [
          "weight"
         ]
        }
       },
       "fields": {
        "number": {
         "type": "uint32",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "labels": {
         "keyType": "string",
         "type": "string",
         "id": 3
        },
        "addresses": {
         "keyType": "string",
         "type": "string",
         "id": 4
        },
        "state": {
         "type": "LifeState",
         "id": 5
        },
        "away": {
         "type": "bool",
         "id": 6
        },
        "load": {
         "type": "uint32",
         "id": 7
        },
        "slot": {
         "type": "uint32",
         "id": 8
        },
        "epoch": {
         "type": "uint64",
         "id": 9
        },
        "fields": {
         "type": "uint32",
         "id": 10
        },
        "firstAddress": {
         "type": "string",
         "id": 11
        },
        "metadata": {
         "keyType": "string",
         "type": "string",
         "id": 12
        },
        "weight": {
         "type": "uint32",
         "id": 13,
         "options": {
          "proto3_optional": true
         }
        },
        "unknown": {
         "type": "bool",
         "id": 14
        }
       }
      },
      "LockAcquire": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        }
       }
      },
      "LockGrant": {
       "fields": {
        "epoch": {
         "type": "uint64",
         "id": 1
        }
       }
      },
      "LockRelease": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "epoch": {
         "type": "uint64",
         "id": 2
        }
       }
      },
      "LifeHidden": {
       "fields": {}
      },
      "ProfileKind": {
       "values": {
        "PROFILE_KIND_UNSPECIFIED": 0,
        "PROFILE_KIND_CPU": 1,
        "PROFILE_KIND_HEAP": 2,
        "PROFILE_KIND_GOROUTINE": 3,
        "PROFILE_KIND_MUTEX": 4
       }
      },
      "ProfileOrder": {
       "fields": {
        "kind": {
         "type": "ProfileKind",
         "id": 1
        },
        "seconds": {
         "type": "uint32",
         "id": 2
        },
        "allowLongPause": {
         "type": "bool",
         "id": 3
        },
        "routine": {
         "type": "bool",
         "id": 4
        },
        "unasked": {
         "type": "bool",
         "id": 5
        }
       }
      },
      "ProfilePart": {
       "oneofs": {
        "_error": {
         "oneof": [
          "error"
         ]
        }
       },
       "fields": {
        "id": {
         "type": "string",
         "id": 1
        },
        "data": {
         "type": "bytes",
         "id": 2
        },
        "last": {
         "type": "bool",
         "id": 3
        },
        "error": {
         "type": "string",
         "id": 4,
         "options": {
          "proto3_optional": true
         }
        },
        "longPause": {
         "type": "bool",
         "id": 5
        },
        "pauseMs": {
         "type": "double",
         "id": 6
        }
       }
      },
      "StrategyQuestion": {
       "oneofs": {
        "_key": {
         "oneof": [
          "key"
         ]
        }
       },
       "fields": {
        "role": {
         "type": "string",
         "id": 1
        },
        "strategy": {
         "type": "string",
         "id": 2
        },
        "key": {
         "type": "string",
         "id": 3,
         "options": {
          "proto3_optional": true
         }
        },
        "count": {
         "type": "uint32",
         "id": 4
        },
        "near": {
         "keyType": "string",
         "type": "string",
         "id": 5
        },
        "except": {
         "keyType": "string",
         "type": "string",
         "id": 6
        }
       }
      },
      "StrategyChoice": {
       "fields": {
        "instances": {
         "rule": "repeated",
         "type": "ChosenInstance",
         "id": 1
        }
       }
      },
      "ChosenInstance": {
       "oneofs": {
        "_slot": {
         "oneof": [
          "slot"
         ]
        },
        "_weight": {
         "oneof": [
          "weight"
         ]
        },
        "_unknown": {
         "oneof": [
          "unknown"
         ]
        }
       },
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "role": {
         "type": "string",
         "id": 2
        },
        "state": {
         "type": "LifeState",
         "id": 3
        },
        "labels": {
         "keyType": "string",
         "type": "string",
         "id": 4
        },
        "addresses": {
         "keyType": "string",
         "type": "string",
         "id": 5
        },
        "load": {
         "type": "double",
         "id": 6
        },
        "slot": {
         "type": "HeldSlot",
         "id": 7,
         "options": {
          "proto3_optional": true
         }
        },
        "metadata": {
         "keyType": "string",
         "type": "string",
         "id": 8
        },
        "weight": {
         "type": "uint32",
         "id": 9,
         "options": {
          "proto3_optional": true
         }
        },
        "unknown": {
         "type": "bool",
         "id": 10,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "HeldSlot": {
       "fields": {
        "number": {
         "type": "uint32",
         "id": 1
        },
        "epoch": {
         "type": "uint64",
         "id": 2
        }
       }
      },
      "CommandRun": {
       "oneofs": {
        "_target": {
         "oneof": [
          "target"
         ]
        },
        "_handler": {
         "oneof": [
          "handler"
         ]
        }
       },
       "fields": {
        "id": {
         "type": "string",
         "id": 1
        },
        "call": {
         "type": "string",
         "id": 2
        },
        "target": {
         "type": "string",
         "id": 3,
         "options": {
          "proto3_optional": true
         }
        },
        "labels": {
         "keyType": "string",
         "type": "string",
         "id": 4
        },
        "name": {
         "type": "string",
         "id": 5
        },
        "argsJson": {
         "type": "string",
         "id": 6
        },
        "atOnce": {
         "type": "uint64",
         "id": 7
        },
        "timeoutMs": {
         "type": "uint64",
         "id": 8
        },
        "handler": {
         "type": "HandlerFence",
         "id": 9,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "HandlerFence": {
       "fields": {
        "task": {
         "type": "string",
         "id": 1
        },
        "attempt": {
         "type": "uint64",
         "id": 2
        }
       }
      },
      "CommandAnswers": {
       "fields": {
        "part": {
         "type": "uint32",
         "id": 1
        },
        "answers": {
         "rule": "repeated",
         "type": "InstanceAnswer",
         "id": 2
        }
       }
      },
      "InstanceAnswer": {
       "oneofs": {
        "_reason": {
         "oneof": [
          "reason"
         ]
        }
       },
       "fields": {
        "instance": {
         "type": "string",
         "id": 1
        },
        "state": {
         "type": "AnswerState",
         "id": 2
        },
        "reason": {
         "type": "string",
         "id": 3,
         "options": {
          "proto3_optional": true
         }
        },
        "resultJson": {
         "type": "string",
         "id": 4
        }
       }
      },
      "AnswerState": {
       "values": {
        "ANSWER_STATE_UNSPECIFIED": 0,
        "ANSWER_STATE_DONE": 1,
        "ANSWER_STATE_FAILED": 2,
        "ANSWER_STATE_REFUSED": 3,
        "ANSWER_STATE_UNKNOWN": 4
       }
      },
      "HandlersServe": {
       "fields": {
        "strategies": {
         "rule": "repeated",
         "type": "string",
         "id": 1
        },
        "events": {
         "rule": "repeated",
         "type": "EventFilter",
         "id": 2
        },
        "schedules": {
         "rule": "repeated",
         "type": "Schedule",
         "id": 3
        }
       }
      },
      "EventFilter": {
       "oneofs": {
        "_role": {
         "oneof": [
          "role"
         ]
        }
       },
       "fields": {
        "kind": {
         "type": "string",
         "id": 1
        },
        "role": {
         "type": "string",
         "id": 2,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "Schedule": {
       "fields": {
        "cron": {
         "type": "string",
         "id": 1
        },
        "timeZone": {
         "type": "string",
         "id": 2
        }
       }
      },
      "HandlersWork": {
       "oneofs": {
        "kind": {
         "oneof": [
          "fault",
          "ask",
          "task"
         ]
        }
       },
       "fields": {
        "fault": {
         "type": "string",
         "id": 1
        },
        "ask": {
         "type": "StrategyAsk",
         "id": 2
        },
        "task": {
         "type": "HandlerTask",
         "id": 3
        }
       }
      },
      "StrategyAsk": {
       "fields": {
        "id": {
         "type": "uint64",
         "id": 1
        },
        "question": {
         "type": "StrategyQuestion",
         "id": 2
        }
       }
      },
      "StrategyAnswer": {
       "oneofs": {
        "_reason": {
         "oneof": [
          "reason"
         ]
        }
       },
       "fields": {
        "id": {
         "type": "uint64",
         "id": 1
        },
        "names": {
         "rule": "repeated",
         "type": "string",
         "id": 2
        },
        "reason": {
         "type": "string",
         "id": 3,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "HandlerTask": {
       "fields": {
        "task": {
         "type": "string",
         "id": 1
        },
        "attempt": {
         "type": "uint64",
         "id": 2
        },
        "event": {
         "type": "HandlerEvent",
         "id": 3
        }
       }
      },
      "HandlerEvent": {
       "oneofs": {
        "_role": {
         "oneof": [
          "role"
         ]
        },
        "_instance": {
         "oneof": [
          "instance"
         ]
        },
        "_revision": {
         "oneof": [
          "revision"
         ]
        },
        "_host": {
         "oneof": [
          "host"
         ]
        },
        "_problem": {
         "oneof": [
          "problem"
         ]
        },
        "_slot": {
         "oneof": [
          "slot"
         ]
        },
        "_schedule": {
         "oneof": [
          "schedule"
         ]
        },
        "_atWallMs": {
         "oneof": [
          "atWallMs"
         ]
        }
       },
       "fields": {
        "id": {
         "type": "string",
         "id": 1
        },
        "kind": {
         "type": "string",
         "id": 2
        },
        "role": {
         "type": "string",
         "id": 3,
         "options": {
          "proto3_optional": true
         }
        },
        "instance": {
         "type": "string",
         "id": 4,
         "options": {
          "proto3_optional": true
         }
        },
        "configs": {
         "rule": "repeated",
         "type": "string",
         "id": 5
        },
        "revision": {
         "type": "uint64",
         "id": 6,
         "options": {
          "proto3_optional": true
         }
        },
        "host": {
         "type": "string",
         "id": 7,
         "options": {
          "proto3_optional": true
         }
        },
        "problem": {
         "type": "EventProblem",
         "id": 8,
         "options": {
          "proto3_optional": true
         }
        },
        "labels": {
         "keyType": "string",
         "type": "string",
         "id": 9
        },
        "slot": {
         "type": "HeldSlot",
         "id": 10,
         "options": {
          "proto3_optional": true
         }
        },
        "schedule": {
         "type": "string",
         "id": 11,
         "options": {
          "proto3_optional": true
         }
        },
        "atWallMs": {
         "type": "uint64",
         "id": 12,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "EventProblem": {
       "oneofs": {
        "_endedMs": {
         "oneof": [
          "endedMs"
         ]
        }
       },
       "fields": {
        "kind": {
         "type": "string",
         "id": 1
        },
        "subject": {
         "type": "string",
         "id": 2
        },
        "title": {
         "type": "string",
         "id": 3
        },
        "sinceMs": {
         "type": "uint64",
         "id": 4
        },
        "endedMs": {
         "type": "uint64",
         "id": 5,
         "options": {
          "proto3_optional": true
         }
        },
        "processes": {
         "rule": "repeated",
         "type": "string",
         "id": 6
        },
        "count": {
         "type": "uint32",
         "id": 7
        }
       }
      },
      "HandlersDone": {
       "oneofs": {
        "_reason": {
         "oneof": [
          "reason"
         ]
        }
       },
       "fields": {
        "task": {
         "type": "string",
         "id": 1
        },
        "attempt": {
         "type": "uint64",
         "id": 2
        },
        "event": {
         "type": "string",
         "id": 3
        },
        "reason": {
         "type": "string",
         "id": 4,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "AgentFollow": {
       "fields": {
        "follows": {
         "rule": "repeated",
         "type": "AgentOrder",
         "id": 1
        },
        "features": {
         "rule": "repeated",
         "type": "string",
         "id": 2
        },
        "runs": {
         "rule": "repeated",
         "type": "AgentJobRun",
         "id": 3
        }
       }
      },
      "AgentJobRun": {
       "fields": {
        "path": {
         "type": "string",
         "id": 1
        },
        "generation": {
         "type": "uint64",
         "id": 2
        }
       }
      },
      "AgentMessage": {
       "oneofs": {
        "kind": {
         "oneof": [
          "order",
          "inventory",
          "secrets",
          "ask"
         ]
        }
       },
       "fields": {
        "order": {
         "type": "AgentOrder",
         "id": 1
        },
        "inventory": {
         "type": "AgentInventory",
         "id": 2
        },
        "secrets": {
         "type": "AgentSecrets",
         "id": 3
        },
        "ask": {
         "type": "AgentAsk",
         "id": 4
        }
       }
      },
      "AgentOrder": {
       "oneofs": {
        "_job": {
         "oneof": [
          "job"
         ]
        },
        "_holder": {
         "oneof": [
          "holder"
         ]
        },
        "_pin": {
         "oneof": [
          "pin"
         ]
        },
        "_storeEpoch": {
         "oneof": [
          "storeEpoch"
         ]
        },
        "_wantsStack": {
         "oneof": [
          "wantsStack"
         ]
        },
        "_cause": {
         "oneof": [
          "cause"
         ]
        },
        "_takesCompanion": {
         "oneof": [
          "takesCompanion"
         ]
        },
        "_startsInSlot": {
         "oneof": [
          "startsInSlot"
         ]
        },
        "_secrets": {
         "oneof": [
          "secrets"
         ]
        }
       },
       "fields": {
        "path": {
         "type": "string",
         "id": 1
        },
        "want": {
         "type": "Want",
         "id": 2
        },
        "generation": {
         "type": "uint64",
         "id": 3
        },
        "program": {
         "type": "AgentProgram",
         "id": 4
        },
        "revision": {
         "type": "uint64",
         "id": 5
        },
        "isJob": {
         "type": "bool",
         "id": 6
        },
        "job": {
         "type": "AgentJobRules",
         "id": 7,
         "options": {
          "proto3_optional": true
         }
        },
        "hasSlots": {
         "type": "bool",
         "id": 8
        },
        "startMs": {
         "type": "uint64",
         "id": 9
        },
        "stopMs": {
         "type": "uint64",
         "id": 10
        },
        "why": {
         "type": "string",
         "id": 11
        },
        "holder": {
         "type": "AgentHolder",
         "id": 12,
         "options": {
          "proto3_optional": true
         }
        },
        "pin": {
         "type": "Pin",
         "id": 13,
         "options": {
          "proto3_optional": true
         }
        },
        "storeEpoch": {
         "type": "uint64",
         "id": 14,
         "options": {
          "proto3_optional": true
         }
        },
        "wantsStack": {
         "type": "bool",
         "id": 15,
         "options": {
          "proto3_optional": true
         }
        },
        "cause": {
         "type": "ProcessCause",
         "id": 16,
         "options": {
          "proto3_optional": true
         }
        },
        "takesCompanion": {
         "type": "bool",
         "id": 17,
         "options": {
          "proto3_optional": true
         }
        },
        "startsInSlot": {
         "type": "bool",
         "id": 18,
         "options": {
          "proto3_optional": true
         }
        },
        "secrets": {
         "type": "AgentEnvSecrets",
         "id": 19,
         "options": {
          "proto3_optional": true
         }
        }
       },
       "nested": {
        "Want": {
         "values": {
          "WANT_UNSPECIFIED": 0,
          "WANT_RUN": 1,
          "WANT_LEAVE": 2,
          "WANT_STOP": 3,
          "WANT_KILL": 4
         }
        },
        "Pin": {
         "values": {
          "PIN_UNSPECIFIED": 0,
          "PIN_NEW": 1,
          "PIN_MADE": 2
         }
        }
       }
      },
      "AgentEnvSecrets": {
       "oneofs": {
        "_error": {
         "oneof": [
          "error"
         ]
        }
       },
       "fields": {
        "version": {
         "type": "string",
         "id": 1
        },
        "values": {
         "keyType": "string",
         "type": "string",
         "id": 2
        },
        "error": {
         "type": "string",
         "id": 3,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "ProcessCause": {
       "oneofs": {
        "_exitCode": {
         "oneof": [
          "exitCode"
         ]
        },
        "_signal": {
         "oneof": [
          "signal"
         ]
        },
        "_limitMs": {
         "oneof": [
          "limitMs"
         ]
        },
        "_limitBytes": {
         "oneof": [
          "limitBytes"
         ]
        },
        "_ageMs": {
         "oneof": [
          "ageMs"
         ]
        },
        "_peakBytes": {
         "oneof": [
          "peakBytes"
         ]
        },
        "_port": {
         "oneof": [
          "port"
         ]
        },
        "_pid": {
         "oneof": [
          "pid"
         ]
        }
       },
       "fields": {
        "kind": {
         "type": "Kind",
         "id": 1
        },
        "exitCode": {
         "type": "uint32",
         "id": 2,
         "options": {
          "proto3_optional": true
         }
        },
        "signal": {
         "type": "string",
         "id": 3,
         "options": {
          "proto3_optional": true
         }
        },
        "limitMs": {
         "type": "uint64",
         "id": 4,
         "options": {
          "proto3_optional": true
         }
        },
        "limitBytes": {
         "type": "uint64",
         "id": 5,
         "options": {
          "proto3_optional": true
         }
        },
        "ageMs": {
         "type": "uint64",
         "id": 6,
         "options": {
          "proto3_optional": true
         }
        },
        "peakBytes": {
         "type": "uint64",
         "id": 7,
         "options": {
          "proto3_optional": true
         }
        },
        "port": {
         "type": "uint32",
         "id": 8,
         "options": {
          "proto3_optional": true
         }
        },
        "pid": {
         "type": "uint32",
         "id": 9,
         "options": {
          "proto3_optional": true
         }
        }
       },
       "nested": {
        "Kind": {
         "values": {
          "KIND_UNSPECIFIED": 0,
          "KIND_OTHER": 1,
          "KIND_EXITED": 2,
          "KIND_SIGNALLED": 3,
          "KIND_EXIT_LOST": 4,
          "KIND_MEMORY_LIMIT": 5,
          "KIND_STOP_TIMEOUT": 6,
          "KIND_SLOT_LOST": 7,
          "KIND_LATE": 8,
          "KIND_JOB_TIMEOUT": 9,
          "KIND_PORT_TAKEN": 10,
          "KIND_NAME_TAKEN": 11,
          "KIND_STOPPED_ON_HOST": 12,
          "KIND_STOPPED_BY_OPERATOR": 13,
          "KIND_HOST_SHUTDOWN": 14,
          "KIND_UNHEALTHY": 15,
          "KIND_NOT_ADMITTED": 16,
          "KIND_BACKGROUND": 17
         }
        }
       }
      },
      "AgentProgram": {
       "oneofs": {
        "_artefact": {
         "oneof": [
          "artefact"
         ]
        },
        "_user": {
         "oneof": [
          "user"
         ]
        },
        "_data": {
         "oneof": [
          "data"
         ]
        },
        "_env": {
         "oneof": [
          "env"
         ]
        },
        "_ports": {
         "oneof": [
          "ports"
         ]
        },
        "_up": {
         "oneof": [
          "up"
         ]
        },
        "_render": {
         "oneof": [
          "render"
         ]
        },
        "_signal": {
         "oneof": [
          "signal"
         ]
        },
        "_stopSignal": {
         "oneof": [
          "stopSignal"
         ]
        },
        "_onChange": {
         "oneof": [
          "onChange"
         ]
        },
        "_check": {
         "oneof": [
          "check"
         ]
        },
        "_pprof": {
         "oneof": [
          "pprof"
         ]
        },
        "_version": {
         "oneof": [
          "version"
         ]
        },
        "_limits": {
         "oneof": [
          "limits"
         ]
        },
        "_logs": {
         "oneof": [
          "logs"
         ]
        },
        "_verify": {
         "oneof": [
          "verify"
         ]
        },
        "_init": {
         "oneof": [
          "init"
         ]
        },
        "_metrics": {
         "oneof": [
          "metrics"
         ]
        }
       },
       "fields": {
        "command": {
         "rule": "repeated",
         "type": "string",
         "id": 1
        },
        "artefact": {
         "type": "AgentArtefact",
         "id": 2,
         "options": {
          "proto3_optional": true
         }
        },
        "user": {
         "type": "string",
         "id": 3,
         "options": {
          "proto3_optional": true
         }
        },
        "data": {
         "type": "bool",
         "id": 4,
         "options": {
          "proto3_optional": true
         }
        },
        "env": {
         "type": "ScalarMap",
         "id": 5,
         "options": {
          "proto3_optional": true
         }
        },
        "ports": {
         "type": "ScalarMap",
         "id": 6,
         "options": {
          "proto3_optional": true
         }
        },
        "up": {
         "type": "string",
         "id": 7,
         "options": {
          "proto3_optional": true
         }
        },
        "render": {
         "type": "TextMap",
         "id": 8,
         "options": {
          "proto3_optional": true
         }
        },
        "signal": {
         "type": "string",
         "id": 9,
         "options": {
          "proto3_optional": true
         }
        },
        "stopSignal": {
         "type": "string",
         "id": 10,
         "options": {
          "proto3_optional": true
         }
        },
        "onChange": {
         "type": "OnChange",
         "id": 11,
         "options": {
          "proto3_optional": true
         }
        },
        "check": {
         "type": "ScalarList",
         "id": 12,
         "options": {
          "proto3_optional": true
         }
        },
        "pprof": {
         "type": "string",
         "id": 13,
         "options": {
          "proto3_optional": true
         }
        },
        "version": {
         "type": "string",
         "id": 14,
         "options": {
          "proto3_optional": true
         }
        },
        "limits": {
         "type": "AgentProgramLimits",
         "id": 15,
         "options": {
          "proto3_optional": true
         }
        },
        "logs": {
         "type": "AgentLogLimits",
         "id": 16,
         "options": {
          "proto3_optional": true
         }
        },
        "verify": {
         "type": "ScalarList",
         "id": 17,
         "options": {
          "proto3_optional": true
         }
        },
        "init": {
         "type": "ScalarList",
         "id": 18,
         "options": {
          "proto3_optional": true
         }
        },
        "metrics": {
         "type": "string",
         "id": 30,
         "options": {
          "proto3_optional": true
         }
        }
       },
       "nested": {
        "OnChange": {
         "values": {
          "ON_CHANGE_UNSPECIFIED": 0,
          "ON_CHANGE_RESTART": 1,
          "ON_CHANGE_SIGNAL": 2,
          "ON_CHANGE_REREAD": 3
         }
        }
       }
      },
      "AgentProgramLimits": {
       "oneofs": {
        "_memory": {
         "oneof": [
          "memory"
         ]
        },
        "_openFiles": {
         "oneof": [
          "openFiles"
         ]
        }
       },
       "fields": {
        "memory": {
         "type": "uint64",
         "id": 1,
         "options": {
          "proto3_optional": true
         }
        },
        "openFiles": {
         "type": "uint64",
         "id": 2,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "AgentLogLimits": {
       "oneofs": {
        "_size": {
         "oneof": [
          "size"
         ]
        },
        "_keep": {
         "oneof": [
          "keep"
         ]
        }
       },
       "fields": {
        "size": {
         "type": "uint64",
         "id": 1,
         "options": {
          "proto3_optional": true
         }
        },
        "keep": {
         "type": "uint64",
         "id": 2,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "Scalar": {
       "oneofs": {
        "value": {
         "oneof": [
          "text",
          "number",
          "flag"
         ]
        }
       },
       "fields": {
        "text": {
         "type": "string",
         "id": 1
        },
        "number": {
         "type": "double",
         "id": 2
        },
        "flag": {
         "type": "bool",
         "id": 3
        }
       }
      },
      "ScalarMap": {
       "fields": {
        "items": {
         "keyType": "string",
         "type": "Scalar",
         "id": 1
        }
       }
      },
      "ScalarList": {
       "fields": {
        "items": {
         "rule": "repeated",
         "type": "Scalar",
         "id": 1
        }
       }
      },
      "TextMap": {
       "fields": {
        "items": {
         "keyType": "string",
         "type": "string",
         "id": 1
        }
       }
      },
      "AgentArtefact": {
       "oneofs": {
        "_sha256": {
         "oneof": [
          "sha256"
         ]
        },
        "_login": {
         "oneof": [
          "login"
         ]
        }
       },
       "fields": {
        "from": {
         "type": "string",
         "id": 1
        },
        "sha256": {
         "type": "string",
         "id": 2,
         "options": {
          "proto3_optional": true
         }
        },
        "login": {
         "type": "string",
         "id": 3,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "AgentWantedArtefact": {
       "oneofs": {
        "_sha256": {
         "oneof": [
          "sha256"
         ]
        },
        "_login": {
         "oneof": [
          "login"
         ]
        },
        "_user": {
         "oneof": [
          "user"
         ]
        },
        "_staysFile": {
         "oneof": [
          "staysFile"
         ]
        },
        "_role": {
         "oneof": [
          "role"
         ]
        },
        "_version": {
         "oneof": [
          "version"
         ]
        }
       },
       "fields": {
        "from": {
         "type": "string",
         "id": 1
        },
        "sha256": {
         "type": "string",
         "id": 2,
         "options": {
          "proto3_optional": true
         }
        },
        "login": {
         "type": "string",
         "id": 3,
         "options": {
          "proto3_optional": true
         }
        },
        "user": {
         "type": "string",
         "id": 4,
         "options": {
          "proto3_optional": true
         }
        },
        "staysFile": {
         "type": "bool",
         "id": 5,
         "options": {
          "proto3_optional": true
         }
        },
        "role": {
         "type": "string",
         "id": 6,
         "options": {
          "proto3_optional": true
         }
        },
        "version": {
         "type": "string",
         "id": 7,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "AgentJobRules": {
       "oneofs": {
        "_timeoutMs": {
         "oneof": [
          "timeoutMs"
         ]
        },
        "_retries": {
         "oneof": [
          "retries"
         ]
        },
        "_retryForMs": {
         "oneof": [
          "retryForMs"
         ]
        }
       },
       "fields": {
        "timeoutMs": {
         "type": "uint64",
         "id": 1,
         "options": {
          "proto3_optional": true
         }
        },
        "retries": {
         "type": "uint64",
         "id": 2,
         "options": {
          "proto3_optional": true
         }
        },
        "retryForMs": {
         "type": "double",
         "id": 3,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "AgentHolder": {
       "oneofs": {
        "_slot": {
         "oneof": [
          "slot"
         ]
        },
        "_stopsUnhealthy": {
         "oneof": [
          "stopsUnhealthy"
         ]
        }
       },
       "fields": {
        "session": {
         "type": "string",
         "id": 1
        },
        "machine": {
         "type": "string",
         "id": 2
        },
        "pid": {
         "type": "uint32",
         "id": 3
        },
        "state": {
         "type": "State",
         "id": 4
        },
        "slot": {
         "type": "AgentHolderSlot",
         "id": 5,
         "options": {
          "proto3_optional": true
         }
        },
        "stopsUnhealthy": {
         "type": "bool",
         "id": 6,
         "options": {
          "proto3_optional": true
         }
        }
       },
       "nested": {
        "State": {
         "values": {
          "STATE_UNSPECIFIED": 0,
          "STATE_JOINED": 1,
          "STATE_READY": 2,
          "STATE_BUSY": 3
         }
        }
       }
      },
      "AgentHolderSlot": {
       "fields": {
        "number": {
         "type": "uint32",
         "id": 1
        },
        "epoch": {
         "type": "uint64",
         "id": 2
        },
        "of": {
         "type": "uint32",
         "id": 3
        },
        "incarnation": {
         "type": "string",
         "id": 4
        }
       }
      },
      "AgentInventory": {
       "oneofs": {
        "_trials": {
         "oneof": [
          "trials"
         ]
        }
       },
       "fields": {
        "paths": {
         "rule": "repeated",
         "type": "string",
         "id": 1
        },
        "roles": {
         "rule": "repeated",
         "type": "string",
         "id": 2
        },
        "fetch": {
         "rule": "repeated",
         "type": "AgentWantedArtefact",
         "id": 3
        },
        "trials": {
         "type": "AgentTrialList",
         "id": 4,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "AgentTrialList": {
       "fields": {
        "items": {
         "rule": "repeated",
         "type": "AgentTrial",
         "id": 1
        }
       }
      },
      "AgentTrial": {
       "fields": {
        "id": {
         "type": "string",
         "id": 1
        },
        "program": {
         "type": "AgentProgram",
         "id": 2
        }
       }
      },
      "AgentSecrets": {
       "fields": {
        "path": {
         "type": "string",
         "id": 1
        },
        "values": {
         "rule": "repeated",
         "type": "string",
         "id": 2
        }
       }
      },
      "AgentAsk": {
       "fields": {
        "id": {
         "type": "string",
         "id": 1
        },
        "question": {
         "type": "AgentQuestion",
         "id": 2
        }
       }
      },
      "AgentQuestion": {
       "oneofs": {
        "_path": {
         "oneof": [
          "path"
         ]
        },
        "_lines": {
         "oneof": [
          "lines"
         ]
        },
        "_cursor": {
         "oneof": [
          "cursor"
         ]
        }
       },
       "fields": {
        "kind": {
         "type": "Kind",
         "id": 1
        },
        "path": {
         "type": "string",
         "id": 2,
         "options": {
          "proto3_optional": true
         }
        },
        "lines": {
         "type": "uint64",
         "id": 3,
         "options": {
          "proto3_optional": true
         }
        },
        "cursor": {
         "type": "string",
         "id": 4,
         "options": {
          "proto3_optional": true
         }
        }
       },
       "nested": {
        "Kind": {
         "values": {
          "KIND_UNSPECIFIED": 0,
          "KIND_LOGS": 1,
          "KIND_USAGE": 2,
          "KIND_REPORT": 3,
          "KIND_DELETE_DATA": 4,
          "KIND_EXITS": 5,
          "KIND_START": 6,
          "KIND_CLOCK": 7
         }
        }
       }
      },
      "AgentAnswer": {
       "oneofs": {
        "kind": {
         "oneof": [
          "error",
          "logs",
          "usage",
          "exits",
          "wallMs"
         ]
        }
       },
       "fields": {
        "id": {
         "type": "string",
         "id": 1
        },
        "error": {
         "type": "string",
         "id": 2
        },
        "logs": {
         "type": "AgentLogPage",
         "id": 3
        },
        "usage": {
         "type": "AgentUsageMap",
         "id": 4
        },
        "exits": {
         "type": "KeptExitList",
         "id": 5
        },
        "wallMs": {
         "type": "uint64",
         "id": 6
        }
       }
      },
      "AgentLogPage": {
       "fields": {
        "text": {
         "type": "bytes",
         "id": 1
        },
        "cursor": {
         "type": "string",
         "id": 2
        },
        "more": {
         "type": "bool",
         "id": 3
        }
       }
      },
      "AgentUsageMap": {
       "fields": {
        "items": {
         "keyType": "string",
         "type": "AgentUsage",
         "id": 1
        }
       }
      },
      "AgentUsage": {
       "oneofs": {
        "_isSuspended": {
         "oneof": [
          "isSuspended"
         ]
        }
       },
       "fields": {
        "cores": {
         "type": "double",
         "id": 1
        },
        "rssBytes": {
         "type": "uint64",
         "id": 2
        },
        "descriptors": {
         "type": "uint32",
         "id": 3
        },
        "isSuspended": {
         "type": "bool",
         "id": 4,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "AgentReport": {
       "oneofs": {
        "_ability": {
         "oneof": [
          "ability"
         ]
        }
       },
       "fields": {
        "runs": {
         "rule": "repeated",
         "type": "AgentRun",
         "id": 1
        },
        "fetched": {
         "rule": "repeated",
         "type": "AgentFetched",
         "id": 2
        },
        "ability": {
         "type": "AgentAbility",
         "id": 3,
         "options": {
          "proto3_optional": true
         }
        },
        "trials": {
         "rule": "repeated",
         "type": "AgentTrialResult",
         "id": 4
        }
       }
      },
      "AgentRun": {
       "oneofs": {
        "_job": {
         "oneof": [
          "job"
         ]
        },
        "_restartFor": {
         "oneof": [
          "restartFor"
         ]
        },
        "_revision": {
         "oneof": [
          "revision"
         ]
        },
        "_keysFault": {
         "oneof": [
          "keysFault"
         ]
        },
        "_ended": {
         "oneof": [
          "ended"
         ]
        },
        "_probeFault": {
         "oneof": [
          "probeFault"
         ]
        },
        "_cause": {
         "oneof": [
          "cause"
         ]
        },
        "_highMemory": {
         "oneof": [
          "highMemory"
         ]
        },
        "_slotHeir": {
         "oneof": [
          "slotHeir"
         ]
        },
        "_secretsVersion": {
         "oneof": [
          "secretsVersion"
         ]
        }
       },
       "fields": {
        "path": {
         "type": "string",
         "id": 1
        },
        "generation": {
         "type": "uint64",
         "id": 2
        },
        "state": {
         "type": "State",
         "id": 3
        },
        "sinceWallMs": {
         "type": "uint64",
         "id": 4
        },
        "reason": {
         "type": "string",
         "id": 5
        },
        "pid": {
         "type": "uint32",
         "id": 6
        },
        "version": {
         "type": "string",
         "id": 7
        },
        "addresses": {
         "keyType": "string",
         "type": "string",
         "id": 8
        },
        "hasJoined": {
         "type": "bool",
         "id": 9
        },
        "credential": {
         "type": "string",
         "id": 10
        },
        "restarts": {
         "type": "uint64",
         "id": 11
        },
        "exits": {
         "rule": "repeated",
         "type": "AgentExit",
         "id": 12
        },
        "job": {
         "type": "AgentJobReport",
         "id": 13,
         "options": {
          "proto3_optional": true
         }
        },
        "restartFor": {
         "type": "string",
         "id": 14,
         "options": {
          "proto3_optional": true
         }
        },
        "revision": {
         "type": "uint64",
         "id": 15,
         "options": {
          "proto3_optional": true
         }
        },
        "keysFault": {
         "type": "string",
         "id": 16,
         "options": {
          "proto3_optional": true
         }
        },
        "ended": {
         "type": "AgentEndedSession",
         "id": 17,
         "options": {
          "proto3_optional": true
         }
        },
        "probeFault": {
         "type": "string",
         "id": 18,
         "options": {
          "proto3_optional": true
         }
        },
        "cause": {
         "type": "ProcessCause",
         "id": 19,
         "options": {
          "proto3_optional": true
         }
        },
        "highMemory": {
         "type": "AgentHighMemory",
         "id": 20,
         "options": {
          "proto3_optional": true
         }
        },
        "slotHeir": {
         "type": "AgentSlotHeir",
         "id": 21,
         "options": {
          "proto3_optional": true
         }
        },
        "secretsVersion": {
         "type": "string",
         "id": 22,
         "options": {
          "proto3_optional": true
         }
        }
       },
       "nested": {
        "State": {
         "values": {
          "STATE_UNSPECIFIED": 0,
          "STATE_PLACED": 1,
          "STATE_FETCHING": 2,
          "STATE_FAILED": 3,
          "STATE_LAUNCHING": 4,
          "STATE_RUNNING": 5,
          "STATE_BACKOFF": 6,
          "STATE_STOPPING": 7,
          "STATE_STOPPED": 8,
          "STATE_DONE": 9
         }
        }
       }
      },
      "AgentSlotHeir": {
       "fields": {
        "epoch": {
         "type": "uint64",
         "id": 1
        },
        "session": {
         "type": "string",
         "id": 2
        }
       }
      },
      "AgentHighMemory": {
       "fields": {
        "usedBytes": {
         "type": "uint64",
         "id": 1
        },
        "limitBytes": {
         "type": "uint64",
         "id": 2
        }
       }
      },
      "AgentExit": {
       "oneofs": {
        "_ageMs": {
         "oneof": [
          "ageMs"
         ]
        },
        "_cause": {
         "oneof": [
          "cause"
         ]
        }
       },
       "fields": {
        "wallMs": {
         "type": "uint64",
         "id": 1
        },
        "reason": {
         "type": "string",
         "id": 2
        },
        "ageMs": {
         "type": "uint64",
         "id": 3,
         "options": {
          "proto3_optional": true
         }
        },
        "cause": {
         "type": "ProcessCause",
         "id": 4,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "AgentJobReport": {
       "oneofs": {
        "_endedWallMs": {
         "oneof": [
          "endedWallMs"
         ]
        },
        "_hasTimedOut": {
         "oneof": [
          "hasTimedOut"
         ]
        },
        "_result": {
         "oneof": [
          "result"
         ]
        },
        "_cause": {
         "oneof": [
          "cause"
         ]
        },
        "_unstarted": {
         "oneof": [
          "unstarted"
         ]
        }
       },
       "fields": {
        "attempts": {
         "type": "uint64",
         "id": 1
        },
        "failures": {
         "type": "uint64",
         "id": 2
        },
        "startedWallMs": {
         "type": "uint64",
         "id": 3
        },
        "endedWallMs": {
         "type": "uint64",
         "id": 4,
         "options": {
          "proto3_optional": true
         }
        },
        "reason": {
         "type": "string",
         "id": 5
        },
        "hasTimedOut": {
         "type": "bool",
         "id": 6,
         "options": {
          "proto3_optional": true
         }
        },
        "result": {
         "type": "Result",
         "id": 7,
         "options": {
          "proto3_optional": true
         }
        },
        "cause": {
         "type": "ProcessCause",
         "id": 8,
         "options": {
          "proto3_optional": true
         }
        },
        "unstarted": {
         "type": "uint64",
         "id": 9,
         "options": {
          "proto3_optional": true
         }
        }
       },
       "nested": {
        "Result": {
         "values": {
          "RESULT_UNSPECIFIED": 0,
          "RESULT_SUCCEEDED": 1,
          "RESULT_FAILED": 2,
          "RESULT_TIMED_OUT": 3,
          "RESULT_UNKNOWN": 4
         }
        }
       }
      },
      "AgentEndedSession": {
       "oneofs": {
        "_cause": {
         "oneof": [
          "cause"
         ]
        }
       },
       "fields": {
        "session": {
         "type": "string",
         "id": 1
        },
        "wasAsked": {
         "type": "bool",
         "id": 2
        },
        "reason": {
         "type": "string",
         "id": 3
        },
        "cause": {
         "type": "ProcessCause",
         "id": 4,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "AgentFetched": {
       "oneofs": {
        "_isForUser": {
         "oneof": [
          "isForUser"
         ]
        },
        "_isForRole": {
         "oneof": [
          "isForRole"
         ]
        },
        "_error": {
         "oneof": [
          "error"
         ]
        }
       },
       "fields": {
        "artefact": {
         "type": "AgentWantedArtefact",
         "id": 1
        },
        "isForUser": {
         "type": "bool",
         "id": 2,
         "options": {
          "proto3_optional": true
         }
        },
        "isForRole": {
         "type": "bool",
         "id": 3,
         "options": {
          "proto3_optional": true
         }
        },
        "error": {
         "type": "string",
         "id": 4,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "AgentAbility": {
       "oneofs": {
        "_defaultUser": {
         "oneof": [
          "defaultUser"
         ]
        },
        "_bindings": {
         "oneof": [
          "bindings"
         ]
        },
        "_exits": {
         "oneof": [
          "exits"
         ]
        }
       },
       "fields": {
        "features": {
         "rule": "repeated",
         "type": "string",
         "id": 1
        },
        "users": {
         "rule": "repeated",
         "type": "string",
         "id": 2
        },
        "defaultUser": {
         "type": "string",
         "id": 3,
         "options": {
          "proto3_optional": true
         }
        },
        "folders": {
         "rule": "repeated",
         "type": "string",
         "id": 4
        },
        "bindings": {
         "type": "AgentBindingList",
         "id": 5,
         "options": {
          "proto3_optional": true
         }
        },
        "memoryBytes": {
         "type": "uint64",
         "id": 6
        },
        "data": {
         "rule": "repeated",
         "type": "string",
         "id": 7
        },
        "exits": {
         "type": "AgentPathList",
         "id": 8,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "AgentPathList": {
       "fields": {
        "items": {
         "rule": "repeated",
         "type": "string",
         "id": 1
        }
       }
      },
      "AgentBindingList": {
       "fields": {
        "items": {
         "rule": "repeated",
         "type": "AgentBinding",
         "id": 1
        }
       }
      },
      "AgentBinding": {
       "fields": {
        "kind": {
         "type": "Kind",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "roles": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        }
       },
       "nested": {
        "Kind": {
         "values": {
          "KIND_UNSPECIFIED": 0,
          "KIND_USER": 1,
          "KIND_FOLDER": 2
         }
        }
       }
      },
      "AgentTrialResult": {
       "oneofs": {
        "_fault": {
         "oneof": [
          "fault"
         ]
        },
        "_commandFault": {
         "oneof": [
          "commandFault"
         ]
        }
       },
       "fields": {
        "id": {
         "type": "string",
         "id": 1
        },
        "fault": {
         "type": "string",
         "id": 2,
         "options": {
          "proto3_optional": true
         }
        },
        "commandFault": {
         "type": "string",
         "id": 3,
         "options": {
          "proto3_optional": true
         }
        },
        "taken": {
         "rule": "repeated",
         "type": "uint32",
         "id": 4
        }
       }
      },
      "AgentDrain": {
       "fields": {
        "path": {
         "type": "string",
         "id": 1
        },
        "session": {
         "type": "string",
         "id": 2
        },
        "why": {
         "type": "string",
         "id": 3
        }
       }
      },
      "AgentLogin": {
       "oneofs": {
        "_login": {
         "oneof": [
          "login"
         ]
        }
       },
       "fields": {
        "from": {
         "type": "string",
         "id": 1
        },
        "login": {
         "type": "string",
         "id": 2,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "AgentLoginAnswer": {
       "oneofs": {
        "kind": {
         "oneof": [
          "login",
          "error"
         ]
        }
       },
       "fields": {
        "login": {
         "type": "string",
         "id": 1
        },
        "error": {
         "type": "string",
         "id": 2
        }
       }
      },
      "AgentStack": {
       "fields": {
        "path": {
         "type": "string",
         "id": 1
        }
       }
      },
      "ProcessStack": {
       "fields": {
        "instance": {
         "type": "string",
         "id": 1
        },
        "wallMs": {
         "type": "uint64",
         "id": 2
        },
        "kind": {
         "type": "string",
         "id": 3
        },
        "threads": {
         "rule": "repeated",
         "type": "StackThread",
         "id": 4
        },
        "error": {
         "type": "string",
         "id": 5
        },
        "blockedMs": {
         "type": "uint64",
         "id": 6
        },
        "omittedThreads": {
         "type": "uint32",
         "id": 7
        }
       }
      },
      "StackThread": {
       "fields": {
        "count": {
         "type": "uint32",
         "id": 1
        },
        "frames": {
         "rule": "repeated",
         "type": "StackFrame",
         "id": 2
        },
        "omittedFrames": {
         "type": "uint32",
         "id": 3
        }
       }
      },
      "StackFrame": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "file": {
         "type": "string",
         "id": 2
        },
        "line": {
         "type": "uint32",
         "id": 3
        }
       }
      },
      "KeptExit": {
       "oneofs": {
        "_stack": {
         "oneof": [
          "stack"
         ]
        },
        "_cause": {
         "oneof": [
          "cause"
         ]
        }
       },
       "fields": {
        "wallMs": {
         "type": "uint64",
         "id": 1
        },
        "reason": {
         "type": "string",
         "id": 2
        },
        "ageMs": {
         "type": "uint64",
         "id": 3
        },
        "host": {
         "type": "string",
         "id": 4
        },
        "pid": {
         "type": "uint32",
         "id": 5
        },
        "version": {
         "type": "string",
         "id": 6
        },
        "planned": {
         "type": "bool",
         "id": 7
        },
        "log": {
         "type": "string",
         "id": 8
        },
        "stack": {
         "type": "ProcessStack",
         "id": 9,
         "options": {
          "proto3_optional": true
         }
        },
        "omittedBefore": {
         "type": "uint32",
         "id": 10
        },
        "cause": {
         "type": "ProcessCause",
         "id": 11,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "KeptExitList": {
       "fields": {
        "items": {
         "rule": "repeated",
         "type": "KeptExit",
         "id": 1
        }
       }
      },
      "Sessions": {
       "methods": {
        "Attach": {
         "requestType": "ClientFrame",
         "requestStream": true,
         "responseType": "ServerFrame",
         "responseStream": true
        }
       }
      },
      "ClientFrame": {
       "oneofs": {
        "kind": {
         "oneof": [
          "hello",
          "subscribe",
          "acks",
          "heartbeat",
          "requests",
          "leave",
          "commandAcks",
          "telemetry",
          "discover",
          "life",
          "calls"
         ]
        }
       },
       "fields": {
        "hello": {
         "type": "Hello",
         "id": 1
        },
        "subscribe": {
         "type": "Subscribe",
         "id": 2
        },
        "acks": {
         "type": "AckBatch",
         "id": 3
        },
        "heartbeat": {
         "type": "Heartbeat",
         "id": 4
        },
        "requests": {
         "type": "RequestBatch",
         "id": 5
        },
        "leave": {
         "type": "Leave",
         "id": 6
        },
        "commandAcks": {
         "type": "CommandAckBatch",
         "id": 7
        },
        "telemetry": {
         "type": "TelemetryBatch",
         "id": 8
        },
        "discover": {
         "type": "Discover",
         "id": 9
        },
        "life": {
         "type": "Life",
         "id": 10
        },
        "calls": {
         "type": "CallBatch",
         "id": 11
        }
       }
      },
      "ServerFrame": {
       "oneofs": {
        "kind": {
         "oneof": [
          "welcome",
          "push",
          "chunk",
          "replies",
          "heartbeat",
          "goodbye",
          "subscribed",
          "commands",
          "presence",
          "assignment",
          "results",
          "queued"
         ]
        }
       },
       "fields": {
        "welcome": {
         "type": "Welcome",
         "id": 1
        },
        "push": {
         "type": "Push",
         "id": 2
        },
        "chunk": {
         "type": "PushChunk",
         "id": 3
        },
        "replies": {
         "type": "ReplyBatch",
         "id": 4
        },
        "heartbeat": {
         "type": "HeartbeatReply",
         "id": 5
        },
        "goodbye": {
         "type": "Goodbye",
         "id": 6
        },
        "subscribed": {
         "type": "SubscribeResult",
         "id": 7
        },
        "commands": {
         "type": "CommandBatch",
         "id": 8
        },
        "presence": {
         "type": "Presence",
         "id": 9
        },
        "assignment": {
         "type": "Assignment",
         "id": 10
        },
        "results": {
         "type": "ResultBatch",
         "id": 11
        },
        "queued": {
         "type": "Queued",
         "id": 12
        }
       }
      },
      "Hello": {
       "fields": {
        "protocol": {
         "type": "uint32",
         "id": 1
        },
        "features": {
         "type": "uint64",
         "id": 2
        },
        "sdk": {
         "type": "string",
         "id": 3
        },
        "identity": {
         "type": "ProcessIdentity",
         "id": 4
        },
        "sessionId": {
         "type": "fixed64",
         "id": 5
        },
        "sessionSecret": {
         "type": "bytes",
         "id": 6
        },
        "subscriptions": {
         "rule": "repeated",
         "type": "string",
         "id": 7
        },
        "held": {
         "rule": "repeated",
         "type": "HeldConfig",
         "id": 8
        },
        "clusterId": {
         "type": "string",
         "id": 9
        },
        "namespace": {
         "type": "string",
         "id": 10
        },
        "requestedTtlMs": {
         "type": "uint32",
         "id": 11
        },
        "attempt": {
         "type": "uint64",
         "id": 12
        },
        "hadSession": {
         "type": "bool",
         "id": 13
        },
        "types": {
         "rule": "repeated",
         "type": "ConfigTypes",
         "id": 14
        },
        "seenRevision": {
         "type": "uint64",
         "id": 15
        },
        "isCompanion": {
         "type": "bool",
         "id": 16
        },
        "yields": {
         "type": "bool",
         "id": 17
        }
       }
      },
      "ProcessIdentity": {
       "fields": {
        "cluster": {
         "type": "string",
         "id": 1
        },
        "role": {
         "type": "string",
         "id": 2
        },
        "instance": {
         "type": "string",
         "id": 3
        },
        "incarnation": {
         "type": "string",
         "id": 4
        },
        "labels": {
         "keyType": "string",
         "type": "string",
         "id": 5
        },
        "addresses": {
         "keyType": "string",
         "type": "string",
         "id": 6
        },
        "host": {
         "type": "string",
         "id": 7
        },
        "pid": {
         "type": "uint32",
         "id": 8
        },
        "version": {
         "type": "string",
         "id": 9
        }
       }
      },
      "HeldConfig": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "storeEpoch": {
         "type": "uint64",
         "id": 2
        },
        "revision": {
         "type": "uint64",
         "id": 3
        },
        "hash": {
         "type": "string",
         "id": 4
        },
        "state": {
         "type": "AckState",
         "id": 5
        },
        "reason": {
         "type": "string",
         "id": 6
        },
        "atUnixMs": {
         "type": "uint64",
         "id": 7
        },
        "taken": {
         "type": "string",
         "id": 8
        },
        "restartFor": {
         "rule": "repeated",
         "type": "string",
         "id": 9
        },
        "runningRevision": {
         "type": "uint64",
         "id": 10
        },
        "runningHash": {
         "type": "string",
         "id": 11
        },
        "unitsHash": {
         "type": "string",
         "id": 12
        }
       }
      },
      "ConfigTypes": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "types": {
         "rule": "repeated",
         "type": "ConfigType",
         "id": 2
        }
       }
      },
      "ConfigType": {
       "fields": {
        "nodes": {
         "rule": "repeated",
         "type": "TypeNode",
         "id": 1
        }
       },
       "reserved": [
        [
         2,
         2
        ],
        "doubts"
       ]
      },
      "TypeNode": {
       "fields": {
        "kind": {
         "type": "TypeKind",
         "id": 1
        },
        "fields": {
         "rule": "repeated",
         "type": "TypeField",
         "id": 2
        },
        "element": {
         "type": "uint32",
         "id": 3
        },
        "inferred": {
         "type": "bool",
         "id": 4
        }
       }
      },
      "TypeKind": {
       "values": {
        "TYPE_KIND_WHOLE": 0,
        "TYPE_KIND_STRUCT": 1,
        "TYPE_KIND_MAP": 2,
        "TYPE_KIND_LIST": 3
       },
       "reserved": [
        [
         4,
         4
        ]
       ]
      },
      "TypeField": {
       "fields": {
        "keys": {
         "rule": "repeated",
         "type": "string",
         "id": 1
        },
        "node": {
         "type": "uint32",
         "id": 2
        },
        "spare": {
         "type": "bool",
         "id": 3
        }
       }
      },
      "Queued": {
       "fields": {
        "ahead": {
         "type": "uint32",
         "id": 1
        },
        "nextWithinMs": {
         "type": "uint32",
         "id": 2
        }
       }
      },
      "Welcome": {
       "fields": {
        "sessionId": {
         "type": "fixed64",
         "id": 1
        },
        "sessionSecret": {
         "type": "bytes",
         "id": 2
        },
        "attachment": {
         "type": "uint64",
         "id": 3
        },
        "features": {
         "type": "uint64",
         "id": 4
        },
        "clusterId": {
         "type": "string",
         "id": 5
        },
        "memberName": {
         "type": "string",
         "id": 6
        },
        "storeEpoch": {
         "type": "uint64",
         "id": 7
        },
        "revision": {
         "type": "uint64",
         "id": 8
        },
        "ttlMs": {
         "type": "uint32",
         "id": 9
        },
        "heartbeatIntervalMs": {
         "type": "uint32",
         "id": 10
        },
        "reconnectDelayMs": {
         "type": "uint32",
         "id": 11
        },
        "resumed": {
         "type": "bool",
         "id": 12
        },
        "refused": {
         "rule": "repeated",
         "type": "SubscribeFailure",
         "id": 13
        },
        "pending": {
         "type": "uint32",
         "id": 14
        },
        "endpoints": {
         "rule": "repeated",
         "type": "string",
         "id": 15
        },
        "current": {
         "rule": "repeated",
         "type": "string",
         "id": 16
        },
        "absent": {
         "rule": "repeated",
         "type": "string",
         "id": 17
        },
        "silenceMs": {
         "type": "uint32",
         "id": 18
        },
        "serves": {
         "type": "uint64",
         "id": 20
        },
        "selectors": {
         "rule": "repeated",
         "type": "ConfigSelectors",
         "id": 21
        }
       },
       "reserved": [
        [
         19,
         19
        ]
       ]
      },
      "ConfigSelectors": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "labels": {
         "rule": "repeated",
         "type": "string",
         "id": 2
        }
       }
      },
      "Subscribe": {
       "fields": {
        "id": {
         "type": "uint64",
         "id": 1
        },
        "names": {
         "rule": "repeated",
         "type": "string",
         "id": 2
        },
        "cancel": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        },
        "held": {
         "rule": "repeated",
         "type": "HeldConfig",
         "id": 4
        },
        "types": {
         "rule": "repeated",
         "type": "ConfigTypes",
         "id": 5
        }
       }
      },
      "SubscribeResult": {
       "fields": {
        "id": {
         "type": "uint64",
         "id": 1
        },
        "refused": {
         "rule": "repeated",
         "type": "SubscribeFailure",
         "id": 2
        },
        "absent": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        },
        "current": {
         "rule": "repeated",
         "type": "string",
         "id": 4
        },
        "pending": {
         "type": "uint32",
         "id": 5
        },
        "selectors": {
         "rule": "repeated",
         "type": "ConfigSelectors",
         "id": 6
        }
       }
      },
      "SubscribeFailure": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "status": {
         "type": "Status",
         "id": 2
        }
       }
      },
      "Push": {
       "fields": {
        "storeEpoch": {
         "type": "uint64",
         "id": 1
        },
        "revision": {
         "type": "uint64",
         "id": 2
        },
        "changes": {
         "rule": "repeated",
         "type": "ConfigChange",
         "id": 3
        }
       }
      },
      "ConfigChange": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "revision": {
         "type": "uint64",
         "id": 2
        },
        "hash": {
         "type": "string",
         "id": 3
        },
        "value": {
         "type": "bytes",
         "id": 4
        },
        "removed": {
         "type": "bool",
         "id": 5
        },
        "committedUnixMs": {
         "type": "uint64",
         "id": 6
        },
        "secret": {
         "type": "bool",
         "id": 7
        },
        "baseHash": {
         "type": "string",
         "id": 8
        },
        "delta": {
         "type": "bytes",
         "id": 9
        },
        "check": {
         "type": "bytes",
         "id": 10
        },
        "startOnly": {
         "rule": "repeated",
         "type": "string",
         "id": 11
        },
        "syntax": {
         "type": "string",
         "id": 12
        },
        "shortSecrets": {
         "rule": "repeated",
         "type": "string",
         "id": 14
        },
        "wantsReceipt": {
         "type": "bool",
         "id": 17
        },
        "units": {
         "type": "string",
         "id": 18
        }
       },
       "reserved": [
        [
         13,
         13
        ],
        [
         15,
         15
        ],
        [
         16,
         16
        ],
        "is_way_back",
        "last_run",
        "is_last_start"
       ]
      },
      "PushChunk": {
       "fields": {
        "totalBytes": {
         "type": "uint64",
         "id": 1
        },
        "offset": {
         "type": "uint64",
         "id": 2
        },
        "bytes": {
         "type": "bytes",
         "id": 3
        }
       }
      },
      "AckState": {
       "values": {
        "ACK_STATE_UNSPECIFIED": 0,
        "ACK_STATE_RECEIVED": 1,
        "ACK_STATE_APPLIED": 2,
        "ACK_STATE_REJECTED": 3,
        "ACK_STATE_FAILED": 4
       }
      },
      "AckBatch": {
       "fields": {
        "acks": {
         "rule": "repeated",
         "type": "Ack",
         "id": 1
        }
       }
      },
      "Ack": {
       "fields": {
        "storeEpoch": {
         "type": "uint64",
         "id": 1
        },
        "revision": {
         "type": "uint64",
         "id": 2
        },
        "state": {
         "type": "AckState",
         "id": 3
        },
        "reason": {
         "type": "string",
         "id": 4
        },
        "atUnixMs": {
         "type": "uint64",
         "id": 5
        },
        "configs": {
         "rule": "repeated",
         "type": "HeldConfig",
         "id": 6
        }
       }
      },
      "Heartbeat": {
       "fields": {
        "sequence": {
         "type": "uint64",
         "id": 1
        },
        "eventLoopLagMs": {
         "type": "uint32",
         "id": 2
        }
       }
      },
      "HeartbeatReply": {
       "fields": {
        "sequence": {
         "type": "uint64",
         "id": 1
        },
        "ttlMs": {
         "type": "uint32",
         "id": 2
        },
        "heartbeatIntervalMs": {
         "type": "uint32",
         "id": 3
        },
        "reconnectDelayMs": {
         "type": "uint32",
         "id": 4
        },
        "leaderlessMs": {
         "type": "uint32",
         "id": 5
        },
        "confirmed": {
         "type": "uint64",
         "id": 7
        },
        "trouble": {
         "type": "string",
         "id": 8
        }
       },
       "reserved": [
        [
         6,
         6
        ]
       ]
      },
      "Leave": {
       "oneofs": {
        "_exitCode": {
         "oneof": [
          "exitCode"
         ]
        }
       },
       "fields": {
        "reason": {
         "type": "string",
         "id": 1
        },
        "exitCode": {
         "type": "uint32",
         "id": 2,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "Goodbye": {
       "fields": {
        "status": {
         "type": "Status",
         "id": 1
        },
        "reconnectAfterMs": {
         "type": "uint32",
         "id": 2
        },
        "endpoints": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        }
       }
      },
      "Status": {
       "fields": {
        "code": {
         "type": "string",
         "id": 1
        },
        "message": {
         "type": "string",
         "id": 2
        },
        "detailsJson": {
         "type": "string",
         "id": 3
        },
        "retryable": {
         "type": "bool",
         "id": 4
        },
        "streamReplaced": {
         "type": "bool",
         "id": 5
        }
       }
      },
      "RequestBatch": {
       "fields": {
        "requests": {
         "rule": "repeated",
         "type": "Request",
         "id": 1
        },
        "lowWater": {
         "type": "uint64",
         "id": 2
        }
       }
      },
      "Request": {
       "oneofs": {
        "body": {
         "oneof": [
          "txn",
          "range",
          "leaseGrant",
          "leaseRevoke",
          "leaseKeepAlive"
         ]
        }
       },
       "fields": {
        "sequence": {
         "type": "uint64",
         "id": 1
        },
        "traceparent": {
         "type": "string",
         "id": 2
        },
        "txn": {
         "type": "TxnRequest",
         "id": 3
        },
        "range": {
         "type": "RangeRequest",
         "id": 4
        },
        "leaseGrant": {
         "type": "LeaseGrantRequest",
         "id": 5
        },
        "leaseRevoke": {
         "type": "LeaseRevokeRequest",
         "id": 6
        },
        "leaseKeepAlive": {
         "type": "LeaseKeepAliveRequest",
         "id": 7
        }
       }
      },
      "ReplyBatch": {
       "fields": {
        "replies": {
         "rule": "repeated",
         "type": "Reply",
         "id": 1
        }
       }
      },
      "Reply": {
       "oneofs": {
        "body": {
         "oneof": [
          "txn",
          "range",
          "leaseGrant",
          "leaseRevoke",
          "leaseKeepAlive"
         ]
        }
       },
       "fields": {
        "sequence": {
         "type": "uint64",
         "id": 1
        },
        "error": {
         "type": "Status",
         "id": 2
        },
        "revision": {
         "type": "uint64",
         "id": 3
        },
        "txn": {
         "type": "TxnResponse",
         "id": 4
        },
        "range": {
         "type": "RangeResponse",
         "id": 5
        },
        "leaseGrant": {
         "type": "LeaseGrantResponse",
         "id": 6
        },
        "leaseRevoke": {
         "type": "LeaseRevokeResponse",
         "id": 7
        },
        "leaseKeepAlive": {
         "type": "LeaseKeepAliveResponse",
         "id": 8
        }
       }
      },
      "CommandBatch": {
       "fields": {
        "commands": {
         "rule": "repeated",
         "type": "Command",
         "id": 1
        }
       }
      },
      "Command": {
       "fields": {
        "id": {
         "type": "string",
         "id": 1
        },
        "kind": {
         "type": "string",
         "id": 2
        },
        "payload": {
         "type": "bytes",
         "id": 3
        },
        "deadlineUnixMs": {
         "type": "uint64",
         "id": 4
        },
        "timeoutMs": {
         "type": "uint32",
         "id": 5
        },
        "cancel": {
         "type": "bool",
         "id": 6
        },
        "profile": {
         "type": "ProfileOrder",
         "id": 7
        }
       }
      },
      "CommandAckBatch": {
       "fields": {
        "acks": {
         "rule": "repeated",
         "type": "CommandAck",
         "id": 1
        }
       }
      },
      "CommandAck": {
       "fields": {
        "id": {
         "type": "string",
         "id": 1
        },
        "state": {
         "type": "AckState",
         "id": 2
        },
        "reason": {
         "type": "string",
         "id": 3
        },
        "result": {
         "type": "bytes",
         "id": 4
        },
        "progress": {
         "type": "uint32",
         "id": 5
        }
       }
      },
      "TelemetryBatch": {
       "fields": {
        "samples": {
         "type": "bytes",
         "id": 1
        },
        "list": {
         "rule": "repeated",
         "type": "Sample",
         "id": 2
        },
        "totals": {
         "rule": "repeated",
         "type": "MetricReading",
         "id": 3
        }
       }
      },
      "Sample": {
       "fields": {
        "cpu": {
         "type": "uint32",
         "id": 1
        },
        "rssBytes": {
         "type": "uint64",
         "id": 2
        },
        "lagUs": {
         "type": "uint32",
         "id": 3
        },
        "metrics": {
         "type": "bytes",
         "id": 4
        },
        "stallUs": {
         "type": "uint32",
         "id": 5
        },
        "stallAgoMs": {
         "type": "uint32",
         "id": 6
        },
        "readings": {
         "rule": "repeated",
         "type": "MetricReading",
         "id": 7
        },
        "heapBytes": {
         "type": "uint64",
         "id": 8
        },
        "gcPauseUs": {
         "type": "uint32",
         "id": 9
        },
        "goroutines": {
         "type": "uint32",
         "id": 10
        },
        "mutexWait": {
         "type": "uint32",
         "id": 11
        }
       }
      },
      "MetricReading": {
       "oneofs": {
        "kind": {
         "oneof": [
          "value",
          "rate",
          "histogram",
          "fault"
         ]
        }
       },
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "value": {
         "type": "double",
         "id": 2
        },
        "rate": {
         "type": "double",
         "id": 3
        },
        "histogram": {
         "type": "Histogram",
         "id": 4
        },
        "fault": {
         "type": "string",
         "id": 5
        }
       }
      },
      "Histogram": {
       "fields": {
        "buckets": {
         "rule": "repeated",
         "type": "HistogramBucket",
         "id": 1
        }
       }
      },
      "HistogramBucket": {
       "fields": {
        "upperBound": {
         "type": "double",
         "id": 1
        },
        "count": {
         "type": "double",
         "id": 2
        }
       }
      },
      "CallBatch": {
       "fields": {
        "calls": {
         "rule": "repeated",
         "type": "Call",
         "id": 1
        }
       }
      },
      "Call": {
       "oneofs": {
        "request": {
         "oneof": [
          "kvWatch",
          "lockAcquire",
          "lockRelease",
          "lifeHidden",
          "profilePart",
          "discoverAsk",
          "commandRun",
          "handlersServe",
          "handlersDone",
          "strategyAnswer",
          "agentFollow",
          "agentReport",
          "agentDrain",
          "agentLogin",
          "agentAnswer",
          "agentStack"
         ]
        }
       },
       "fields": {
        "id": {
         "type": "uint64",
         "id": 1
        },
        "method": {
         "type": "string",
         "id": 2
        },
        "body": {
         "type": "bytes",
         "id": 3
        },
        "cancel": {
         "type": "bool",
         "id": 4
        },
        "kvWatch": {
         "type": "KvWatchRequest",
         "id": 5
        },
        "lockAcquire": {
         "type": "LockAcquire",
         "id": 6
        },
        "lockRelease": {
         "type": "LockRelease",
         "id": 7
        },
        "lifeHidden": {
         "type": "LifeHidden",
         "id": 8
        },
        "profilePart": {
         "type": "ProfilePart",
         "id": 9
        },
        "discoverAsk": {
         "type": "StrategyQuestion",
         "id": 10
        },
        "commandRun": {
         "type": "CommandRun",
         "id": 11
        },
        "handlersServe": {
         "type": "HandlersServe",
         "id": 12
        },
        "handlersDone": {
         "type": "HandlersDone",
         "id": 13
        },
        "strategyAnswer": {
         "type": "StrategyAnswer",
         "id": 14
        },
        "agentFollow": {
         "type": "AgentFollow",
         "id": 20
        },
        "agentReport": {
         "type": "AgentReport",
         "id": 21
        },
        "agentDrain": {
         "type": "AgentDrain",
         "id": 22
        },
        "agentLogin": {
         "type": "AgentLogin",
         "id": 23
        },
        "agentAnswer": {
         "type": "AgentAnswer",
         "id": 24
        },
        "agentStack": {
         "type": "AgentStack",
         "id": 25
        }
       }
      },
      "ResultBatch": {
       "fields": {
        "results": {
         "rule": "repeated",
         "type": "Result",
         "id": 1
        }
       }
      },
      "Result": {
       "oneofs": {
        "response": {
         "oneof": [
          "kvWatch",
          "lockAcquire",
          "discoverAsk",
          "commandRun",
          "handlersServe",
          "agentFollow",
          "agentLogin",
          "agentStack"
         ]
        }
       },
       "fields": {
        "id": {
         "type": "uint64",
         "id": 1
        },
        "error": {
         "type": "Status",
         "id": 2
        },
        "value": {
         "type": "bytes",
         "id": 3
        },
        "more": {
         "type": "bool",
         "id": 4
        },
        "kvWatch": {
         "type": "KvWatchResponse",
         "id": 5
        },
        "lockAcquire": {
         "type": "LockGrant",
         "id": 6
        },
        "discoverAsk": {
         "type": "StrategyChoice",
         "id": 10
        },
        "commandRun": {
         "type": "CommandAnswers",
         "id": 11
        },
        "handlersServe": {
         "type": "HandlersWork",
         "id": 12
        },
        "agentFollow": {
         "type": "AgentMessage",
         "id": 20
        },
        "agentLogin": {
         "type": "AgentLoginAnswer",
         "id": 23
        },
        "agentStack": {
         "type": "ProcessStack",
         "id": 25
        }
       }
      },
      "Configs": {
       "methods": {
        "Apply": {
         "requestType": "ApplyRequest",
         "requestStream": true,
         "responseType": "ApplyResponse",
         "responseStream": true
        },
        "Get": {
         "requestType": "GetConfigRequest",
         "responseType": "ConfigView"
        },
        "List": {
         "requestType": "ListConfigsRequest",
         "responseType": "ListConfigsResponse"
        },
        "Watch": {
         "requestType": "GetConfigRequest",
         "responseType": "ConfigView",
         "responseStream": true
        },
        "History": {
         "requestType": "HistoryRequest",
         "responseType": "HistoryResponse"
        },
        "Rollback": {
         "requestType": "RollbackRequest",
         "responseType": "PublishResult"
        },
        "Release": {
         "requestType": "ReleaseRequest",
         "responseType": "ReleaseResponse"
        },
        "Ledger": {
         "requestType": "LedgerRequest",
         "responseType": "LedgerView"
        },
        "WatchLedger": {
         "requestType": "LedgerRequest",
         "responseType": "LedgerView",
         "responseStream": true
        }
       }
      },
      "Cluster": {
       "methods": {
        "Status": {
         "requestType": "StatusRequest",
         "responseType": "StatusResponse"
        },
        "Identify": {
         "requestType": "IdentifyRequest",
         "responseType": "IdentifyResponse"
        }
       }
      },
      "Members": {
       "methods": {
        "List": {
         "requestType": "ListMembersRequest",
         "responseType": "MembersResponse"
        },
        "Add": {
         "requestType": "AddMemberRequest",
         "responseType": "MembersResponse"
        },
        "Promote": {
         "requestType": "PromoteMemberRequest",
         "responseType": "MembersResponse"
        },
        "Remove": {
         "requestType": "RemoveMemberRequest",
         "responseType": "MembersResponse"
        },
        "TransferLeadership": {
         "requestType": "TransferLeadershipRequest",
         "responseType": "MembersResponse"
        }
       }
      },
      "Snapshots": {
       "methods": {
        "Save": {
         "requestType": "SaveSnapshotRequest",
         "responseType": "SnapshotPiece",
         "responseStream": true
        },
        "Confirm": {
         "requestType": "ConfirmSnapshotRequest",
         "responseType": "ConfirmSnapshotResponse"
        }
       }
      },
      "Kv": {
       "methods": {
        "Range": {
         "requestType": "RangeRequest",
         "responseType": "RangeResponse"
        },
        "Txn": {
         "requestType": "KvTxnRequest",
         "responseType": "KvTxnResponse"
        },
        "Watch": {
         "requestType": "KvWatchRequest",
         "responseType": "KvWatchResponse",
         "responseStream": true
        },
        "Compact": {
         "requestType": "KvCompactRequest",
         "responseType": "KvCompactResponse"
        },
        "LeaseGrant": {
         "requestType": "LeaseGrantRequest",
         "responseType": "LeaseGrantResponse"
        },
        "LeaseRevoke": {
         "requestType": "LeaseRevokeRequest",
         "responseType": "LeaseRevokeResponse"
        },
        "LeaseKeepAlive": {
         "requestType": "LeaseKeepAliveRequest",
         "responseType": "LeaseKeepAliveResponse"
        }
       }
      },
      "ApplyRequest": {
       "oneofs": {
        "kind": {
         "oneof": [
          "header",
          "file",
          "problem",
          "parts"
         ]
        }
       },
       "fields": {
        "header": {
         "type": "ApplyHeader",
         "id": 1
        },
        "file": {
         "type": "ApplyFile",
         "id": 2
        },
        "problem": {
         "type": "Diagnostic",
         "id": 3
        },
        "parts": {
         "type": "TreeParts",
         "id": 4
        }
       }
      },
      "TreeParts": {
       "fields": {
        "hashes": {
         "rule": "repeated",
         "type": "bytes",
         "id": 1
        }
       }
      },
      "LackingParts": {
       "fields": {
        "parts": {
         "rule": "repeated",
         "type": "uint32",
         "id": 1
        }
       }
      },
      "ApplyHeader": {
       "fields": {
        "source": {
         "type": "string",
         "id": 1
        },
        "author": {
         "type": "string",
         "id": 2
        },
        "reason": {
         "type": "string",
         "id": 3
        },
        "namespace": {
         "type": "string",
         "id": 4
        },
        "dryRun": {
         "type": "bool",
         "id": 5
        },
        "takeover": {
         "type": "bool",
         "id": 6
        },
        "release": {
         "rule": "repeated",
         "type": "string",
         "id": 7
        },
        "gitCommit": {
         "type": "string",
         "id": 8
        },
        "waitShare": {
         "type": "double",
         "id": 9
        },
        "waitTimeoutMs": {
         "type": "uint32",
         "id": 10
        },
        "asPlanned": {
         "type": "bool",
         "id": 20
        },
        "planned": {
         "rule": "repeated",
         "type": "PlannedName",
         "id": 21
        },
        "clusterId": {
         "type": "string",
         "id": 22
        },
        "spreadMs": {
         "type": "uint32",
         "id": 23
        },
        "refuseTypeChanges": {
         "type": "bool",
         "id": 24
        },
        "againstLive": {
         "type": "bool",
         "id": 25
        },
        "maxAffected": {
         "type": "double",
         "id": 40
        },
        "place": {
         "type": "string",
         "id": 41
        },
        "reportDrift": {
         "type": "bool",
         "id": 42
        },
        "checkout": {
         "type": "Checkout",
         "id": 43
        },
        "releaseCorrected": {
         "type": "bool",
         "id": 44
        },
        "wave": {
         "type": "Wave",
         "id": 45
        },
        "onlyRevert": {
         "type": "bool",
         "id": 46
        },
        "revertedWave": {
         "type": "string",
         "id": 47
        },
        "refuseUndone": {
         "type": "bool",
         "id": 48
        },
        "now": {
         "type": "bool",
         "id": 49
        },
        "wholeDiffOf": {
         "type": "string",
         "id": 60
        }
       }
      },
      "Wave": {
       "oneofs": {
        "_watchMs": {
         "oneof": [
          "watchMs"
         ]
        }
       },
       "fields": {
        "changeSet": {
         "type": "string",
         "id": 1
        },
        "checkedRevision": {
         "type": "uint64",
         "id": 2
        },
        "needsUndo": {
         "type": "bool",
         "id": 3
        },
        "leavesOut": {
         "type": "bool",
         "id": 4
        },
        "leftOut": {
         "rule": "repeated",
         "type": "string",
         "id": 5
        },
        "watchMs": {
         "type": "uint32",
         "id": 6,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "Checkout": {
       "fields": {
        "commits": {
         "rule": "repeated",
         "type": "string",
         "id": 1
        },
        "committedMs": {
         "type": "uint64",
         "id": 2
        },
        "seen": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        },
        "isAnswered": {
         "type": "bool",
         "id": 4
        },
        "emails": {
         "rule": "repeated",
         "type": "string",
         "id": 5
        },
        "lacking": {
         "rule": "repeated",
         "type": "string",
         "id": 6
        },
        "branch": {
         "type": "string",
         "id": 7
        },
        "isUnpushed": {
         "type": "bool",
         "id": 8
        }
       }
      },
      "UnseenPublish": {
       "fields": {
        "id": {
         "type": "string",
         "id": 1
        },
        "gitCommit": {
         "type": "string",
         "id": 2
        },
        "committedMs": {
         "type": "uint64",
         "id": 3
        },
        "commits": {
         "rule": "repeated",
         "type": "string",
         "id": 4
        },
        "place": {
         "type": "string",
         "id": 5
        },
        "edits": {
         "rule": "repeated",
         "type": "LostEdit",
         "id": 6
        },
        "emails": {
         "rule": "repeated",
         "type": "string",
         "id": 7
        },
        "branch": {
         "type": "string",
         "id": 8
        },
        "isUnpushed": {
         "type": "bool",
         "id": 9
        }
       }
      },
      "LostEdit": {
       "fields": {
        "path": {
         "type": "string",
         "id": 1
        },
        "fate": {
         "type": "string",
         "id": 2
        },
        "lines": {
         "rule": "repeated",
         "type": "CountedPiece",
         "id": 3
        },
        "parts": {
         "rule": "repeated",
         "type": "CountedPiece",
         "id": 4
        }
       }
      },
      "CountedPiece": {
       "fields": {
        "hash": {
         "type": "uint32",
         "id": 1
        },
        "before": {
         "type": "uint32",
         "id": 2
        },
        "after": {
         "type": "uint32",
         "id": 3
        }
       }
      },
      "PlannedName": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "fromRevision": {
         "type": "uint64",
         "id": 2
        },
        "digest": {
         "type": "string",
         "id": 3
        }
       }
      },
      "ApplyFile": {
       "fields": {
        "path": {
         "type": "string",
         "id": 1
        },
        "bytes": {
         "type": "bytes",
         "id": 2
        },
        "last": {
         "type": "bool",
         "id": 3
        },
        "length": {
         "type": "uint32",
         "id": 4
        },
        "part": {
         "type": "uint32",
         "id": 5
        }
       }
      },
      "ApplyResponse": {
       "oneofs": {
        "kind": {
         "oneof": [
          "result",
          "progress",
          "lacking"
         ]
        }
       },
       "fields": {
        "result": {
         "type": "PublishResult",
         "id": 1
        },
        "progress": {
         "type": "LedgerView",
         "id": 2
        },
        "lacking": {
         "type": "LackingParts",
         "id": 3
        }
       }
      },
      "PublishResult": {
       "fields": {
        "changed": {
         "type": "bool",
         "id": 1
        },
        "revision": {
         "type": "uint64",
         "id": 2
        },
        "changeSet": {
         "type": "string",
         "id": 3
        },
        "deltas": {
         "rule": "repeated",
         "type": "ConfigDelta",
         "id": 4
        },
        "diagnostics": {
         "rule": "repeated",
         "type": "Diagnostic",
         "id": 5
        },
        "ok": {
         "type": "bool",
         "id": 6
        },
        "status": {
         "type": "Status",
         "id": 7
        },
        "held": {
         "rule": "repeated",
         "type": "HeldName",
         "id": 20
        },
        "parked": {
         "type": "ParkedSet",
         "id": 21
        },
        "rollouts": {
         "rule": "repeated",
         "type": "PlannedRollout",
         "id": 45
        },
        "touches": {
         "type": "ProcessTouches",
         "id": 50
        },
        "unseen": {
         "rule": "repeated",
         "type": "UnseenPublish",
         "id": 51
        },
        "differing": {
         "rule": "repeated",
         "type": "string",
         "id": 52
        },
        "released": {
         "rule": "repeated",
         "type": "string",
         "id": 53
        },
        "secret": {
         "type": "SecretChange",
         "id": 54
        },
        "leftOut": {
         "rule": "repeated",
         "type": "string",
         "id": 55
        },
        "waiting": {
         "rule": "repeated",
         "type": "string",
         "id": 56
        },
        "watch": {
         "type": "PlannedWatch",
         "id": 57
        }
       }
      },
      "SecretChange": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "version": {
         "type": "uint64",
         "id": 2
        },
        "revision": {
         "type": "uint64",
         "id": 3
        },
        "changeSet": {
         "type": "string",
         "id": 4
        },
        "author": {
         "type": "string",
         "id": 5
        },
        "reason": {
         "type": "string",
         "id": 6
        },
        "action": {
         "type": "string",
         "id": 7
        },
        "wallMs": {
         "type": "uint64",
         "id": 8
        },
        "verdict": {
         "type": "ChangeVerdict",
         "id": 9
        }
       }
      },
      "ProcessTouches": {
       "fields": {
        "groups": {
         "rule": "repeated",
         "type": "TouchGroup",
         "id": 1
        }
       }
      },
      "TouchGroup": {
       "fields": {
        "how": {
         "type": "string",
         "id": 1
        },
        "count": {
         "type": "uint32",
         "id": 2
        },
        "processes": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        },
        "startOnly": {
         "rule": "repeated",
         "type": "string",
         "id": 4
        }
       }
      },
      "HeldName": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "author": {
         "type": "string",
         "id": 2
        },
        "reason": {
         "type": "string",
         "id": 3
        },
        "wallMs": {
         "type": "uint64",
         "id": 4
        },
        "action": {
         "type": "string",
         "id": 5
        }
       }
      },
      "ParkedSet": {
       "fields": {
        "id": {
         "type": "string",
         "id": 1
        },
        "guards": {
         "rule": "repeated",
         "type": "string",
         "id": 2
        }
       }
      },
      "ConfigDelta": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "kind": {
         "type": "string",
         "id": 2
        },
        "fromRevision": {
         "type": "uint64",
         "id": 3
        },
        "paths": {
         "rule": "repeated",
         "type": "PathChange",
         "id": 4
        },
        "reaches": {
         "type": "uint32",
         "id": 5
        },
        "diff": {
         "type": "Difference",
         "id": 60
        }
       }
      },
      "PathChange": {
       "fields": {
        "pointer": {
         "type": "string",
         "id": 1
        },
        "beforeJson": {
         "type": "string",
         "id": 2
        },
        "afterJson": {
         "type": "string",
         "id": 3
        }
       }
      },
      "Difference": {
       "fields": {
        "parts": {
         "rule": "repeated",
         "type": "DiffPart",
         "id": 1
        },
        "omitted": {
         "type": "uint32",
         "id": 2
        },
        "skipped": {
         "type": "bool",
         "id": 3
        }
       }
      },
      "DiffPart": {
       "fields": {
        "kind": {
         "type": "string",
         "id": 1
        },
        "pointer": {
         "type": "string",
         "id": 2
        },
        "overlays": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        },
        "before": {
         "type": "string",
         "id": 4
        },
        "after": {
         "type": "string",
         "id": 5
        },
        "hunks": {
         "rule": "repeated",
         "type": "DiffHunk",
         "id": 6
        },
        "removed": {
         "type": "uint32",
         "id": 7
        },
        "added": {
         "type": "uint32",
         "id": 8
        }
       }
      },
      "DiffHunk": {
       "fields": {
        "beforeStart": {
         "type": "uint32",
         "id": 1
        },
        "afterStart": {
         "type": "uint32",
         "id": 2
        },
        "lines": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        }
       }
      },
      "Diagnostic": {
       "fields": {
        "severity": {
         "type": "string",
         "id": 1
        },
        "rule": {
         "type": "string",
         "id": 2
        },
        "file": {
         "type": "string",
         "id": 3
        },
        "line": {
         "type": "uint32",
         "id": 4
        },
        "column": {
         "type": "uint32",
         "id": 5
        },
        "pointer": {
         "type": "string",
         "id": 6
        },
        "message": {
         "type": "string",
         "id": 7
        }
       }
      },
      "GetConfigRequest": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "namespace": {
         "type": "string",
         "id": 2
        },
        "asInstance": {
         "type": "string",
         "id": 3
        },
        "asLabels": {
         "keyType": "string",
         "type": "string",
         "id": 4
        },
        "revision": {
         "type": "uint64",
         "id": 5
        },
        "stepsBack": {
         "type": "uint32",
         "id": 6
        },
        "orOld": {
         "type": "bool",
         "id": 10
        }
       }
      },
      "ConfigView": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "revision": {
         "type": "uint64",
         "id": 2
        },
        "valueJson": {
         "type": "string",
         "id": 3
        },
        "hash": {
         "type": "string",
         "id": 4
        },
        "removed": {
         "type": "bool",
         "id": 5
        },
        "overlays": {
         "rule": "repeated",
         "type": "string",
         "id": 6
        },
        "storeEpoch": {
         "type": "uint64",
         "id": 7
        },
        "oldSinceMs": {
         "type": "uint64",
         "id": 10
        }
       }
      },
      "ListConfigsRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "prefix": {
         "type": "string",
         "id": 2
        },
        "orOld": {
         "type": "bool",
         "id": 10
        }
       }
      },
      "ListConfigsResponse": {
       "fields": {
        "configs": {
         "rule": "repeated",
         "type": "ConfigSummary",
         "id": 1
        }
       }
      },
      "ConfigSummary": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "revision": {
         "type": "uint64",
         "id": 2
        },
        "removed": {
         "type": "bool",
         "id": 3
        },
        "held": {
         "type": "bool",
         "id": 4
        },
        "audience": {
         "keyType": "string",
         "type": "string",
         "id": 5
        },
        "variants": {
         "type": "uint32",
         "id": 6
        },
        "processes": {
         "type": "uint32",
         "id": 7
        },
        "applied": {
         "type": "uint32",
         "id": 8
        },
        "source": {
         "type": "string",
         "id": 9
        },
        "sourceReadable": {
         "type": "bool",
         "id": 10
        }
       }
      },
      "HistoryRequest": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "namespace": {
         "type": "string",
         "id": 2
        },
        "limit": {
         "type": "uint32",
         "id": 3
        },
        "diff": {
         "type": "bool",
         "id": 4
        },
        "orOld": {
         "type": "bool",
         "id": 10
        }
       }
      },
      "HistoryResponse": {
       "fields": {
        "entries": {
         "rule": "repeated",
         "type": "HistoryEntry",
         "id": 1
        },
        "oldSinceMs": {
         "type": "uint64",
         "id": 10
        }
       }
      },
      "HistoryEntry": {
       "fields": {
        "revision": {
         "type": "uint64",
         "id": 1
        },
        "author": {
         "type": "string",
         "id": 2
        },
        "reason": {
         "type": "string",
         "id": 3
        },
        "source": {
         "type": "string",
         "id": 4
        },
        "action": {
         "type": "string",
         "id": 5
        },
        "wallMs": {
         "type": "uint64",
         "id": 6
        },
        "removed": {
         "type": "bool",
         "id": 7
        },
        "changeSet": {
         "type": "string",
         "id": 8
        },
        "hash": {
         "type": "string",
         "id": 9
        },
        "file": {
         "type": "string",
         "id": 20
        },
        "fileHash": {
         "type": "string",
         "id": 21
        },
        "fileHashes": {
         "rule": "repeated",
         "type": "string",
         "id": 25
        },
        "approvedBy": {
         "type": "string",
         "id": 22
        },
        "paths": {
         "rule": "repeated",
         "type": "PathChange",
         "id": 23
        },
        "pathsTotal": {
         "type": "uint32",
         "id": 24
        },
        "secretChanges": {
         "rule": "repeated",
         "type": "SecretChange",
         "id": 30
        },
        "diff": {
         "type": "Difference",
         "id": 60
        },
        "fromRevision": {
         "type": "uint64",
         "id": 61
        },
        "verdict": {
         "type": "ChangeVerdict",
         "id": 62
        },
        "approvedReason": {
         "type": "string",
         "id": 64
        },
        "reverted": {
         "type": "bool",
         "id": 63
        }
       }
      },
      "RollbackRequest": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "namespace": {
         "type": "string",
         "id": 2
        },
        "toRevision": {
         "type": "uint64",
         "id": 3
        },
        "stepsBack": {
         "type": "uint32",
         "id": 4
        },
        "author": {
         "type": "string",
         "id": 5
        },
        "reason": {
         "type": "string",
         "id": 6
        },
        "spreadMs": {
         "type": "uint32",
         "id": 20
        }
       }
      },
      "ReleaseRequest": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "namespace": {
         "type": "string",
         "id": 2
        },
        "author": {
         "type": "string",
         "id": 3
        },
        "reason": {
         "type": "string",
         "id": 4
        }
       }
      },
      "ReleaseResponse": {
       "fields": {
        "released": {
         "type": "bool",
         "id": 1
        }
       }
      },
      "LedgerRequest": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "namespace": {
         "type": "string",
         "id": 2
        },
        "orOld": {
         "type": "bool",
         "id": 10
        },
        "withLost": {
         "type": "bool",
         "id": 11
        }
       }
      },
      "LedgerView": {
       "fields": {
        "revision": {
         "type": "uint64",
         "id": 1
        },
        "rows": {
         "rule": "repeated",
         "type": "LedgerRow",
         "id": 2
        },
        "unreachableMembers": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        },
        "processes": {
         "type": "uint32",
         "id": 4
        },
        "current": {
         "type": "uint32",
         "id": 5
        },
        "rejected": {
         "type": "uint32",
         "id": 6
        },
        "failed": {
         "type": "uint32",
         "id": 7
        },
        "oldSinceMs": {
         "type": "uint64",
         "id": 10
        },
        "joining": {
         "type": "uint32",
         "id": 11
        },
        "unbridged": {
         "rule": "repeated",
         "type": "string",
         "id": 12
        },
        "keys": {
         "rule": "repeated",
         "type": "KeyReport",
         "id": 13
        },
        "lostWith": {
         "rule": "repeated",
         "type": "string",
         "id": 14
        }
       }
      },
      "KeyReport": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "role": {
         "type": "string",
         "id": 2
        },
        "processes": {
         "type": "uint32",
         "id": 3
        },
        "instances": {
         "rule": "repeated",
         "type": "string",
         "id": 4
        },
        "ignored": {
         "type": "KeyList",
         "id": 5
        },
        "unset": {
         "type": "KeyList",
         "id": 6
        }
       },
       "reserved": [
        [
         7,
         7
        ],
        [
         8,
         8
        ],
        "nanoseconds",
        "doubts"
       ]
      },
      "KeyList": {
       "fields": {
        "first": {
         "rule": "repeated",
         "type": "string",
         "id": 1
        },
        "count": {
         "type": "uint32",
         "id": 2
        }
       }
      },
      "LedgerRow": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "cluster": {
         "type": "string",
         "id": 2
        },
        "role": {
         "type": "string",
         "id": 3
        },
        "instance": {
         "type": "string",
         "id": 4
        },
        "wantedRevision": {
         "type": "uint64",
         "id": 5
        },
        "revision": {
         "type": "uint64",
         "id": 6
        },
        "state": {
         "type": "AckState",
         "id": 7
        },
        "reason": {
         "type": "string",
         "id": 8
        },
        "atUnixMs": {
         "type": "uint64",
         "id": 9
        },
        "current": {
         "type": "bool",
         "id": 10
        },
        "connected": {
         "type": "bool",
         "id": 11
        },
        "member": {
         "type": "string",
         "id": 12
        },
        "dueUnixMs": {
         "type": "uint64",
         "id": 20
        },
        "standing": {
         "type": "string",
         "id": 21
        },
        "taken": {
         "type": "string",
         "id": 22
        }
       }
      },
      "IdentifyRequest": {
       "fields": {
        "tokenHash": {
         "type": "string",
         "id": 1
        }
       }
      },
      "IdentifyResponse": {
       "fields": {
        "clusterId": {
         "type": "string",
         "id": 1
        },
        "isTokenUnknown": {
         "type": "bool",
         "id": 2
        },
        "endpoints": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        },
        "release": {
         "type": "string",
         "id": 4
        }
       }
      },
      "StatusRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        }
       }
      },
      "StatusResponse": {
       "fields": {
        "version": {
         "type": "string",
         "id": 1
        },
        "clusterId": {
         "type": "string",
         "id": 2
        },
        "storeEpoch": {
         "type": "uint64",
         "id": 3
        },
        "memberName": {
         "type": "string",
         "id": 4
        },
        "memberId": {
         "type": "fixed64",
         "id": 5
        },
        "role": {
         "type": "string",
         "id": 6
        },
        "term": {
         "type": "uint64",
         "id": 7
        },
        "leader": {
         "type": "string",
         "id": 8
        },
        "commitIndex": {
         "type": "uint64",
         "id": 9
        },
        "appliedIndex": {
         "type": "uint64",
         "id": 10
        },
        "flushedIndex": {
         "type": "uint64",
         "id": 11
        },
        "systemRevision": {
         "type": "uint64",
         "id": 12
        },
        "userRevision": {
         "type": "uint64",
         "id": 13
        },
        "stateHash": {
         "type": "string",
         "id": 14
        },
        "condition": {
         "type": "string",
         "id": 15
        },
        "sessions": {
         "type": "uint32",
         "id": 16
        },
        "configs": {
         "type": "uint32",
         "id": 17
        },
        "holds": {
         "rule": "repeated",
         "type": "string",
         "id": 18
        },
        "sources": {
         "rule": "repeated",
         "type": "SourceStatus",
         "id": 19
        },
        "logBytes": {
         "type": "uint64",
         "id": 20
        },
        "bytesInUse": {
         "type": "uint64",
         "id": 21
        },
        "startedUnixMs": {
         "type": "uint64",
         "id": 22
        },
        "alarms": {
         "rule": "repeated",
         "type": "string",
         "id": 23
        },
        "freeBytes": {
         "type": "uint64",
         "id": 24
        },
        "held": {
         "rule": "repeated",
         "type": "HeldName",
         "id": 40
        },
        "pending": {
         "type": "uint32",
         "id": 41
        },
        "unowned": {
         "rule": "repeated",
         "type": "string",
         "id": 42
        },
        "sessionsHere": {
         "type": "uint32",
         "id": 43
        },
        "agents": {
         "type": "uint32",
         "id": 56
        },
        "agentsHere": {
         "type": "uint32",
         "id": 57
        },
        "disagreements": {
         "rule": "repeated",
         "type": "Status",
         "id": 44
        },
        "noLeaderSinceMs": {
         "type": "uint64",
         "id": 50
        },
        "waitsFor": {
         "rule": "repeated",
         "type": "string",
         "id": 51
        },
        "stopped": {
         "rule": "repeated",
         "type": "HeldName",
         "id": 52
        },
        "parked": {
         "rule": "repeated",
         "type": "HeldName",
         "id": 53
        },
        "warnings": {
         "rule": "repeated",
         "type": "string",
         "id": 54
        },
        "zookeeper": {
         "type": "ZooKeeperStatus",
         "id": 55
        },
        "trouble": {
         "type": "string",
         "id": 70
        },
        "lastBackupMs": {
         "type": "uint64",
         "id": 71
        },
        "backupMaxAgeMs": {
         "type": "uint64",
         "id": 72
        },
        "clusterVersion": {
         "type": "uint32",
         "id": 73
        },
        "wallMs": {
         "type": "uint64",
         "id": 74
        },
        "httpPort": {
         "type": "uint32",
         "id": 75
        },
        "labels": {
         "keyType": "string",
         "type": "string",
         "id": 76
        }
       }
      },
      "ZooKeeperStatus": {
       "fields": {
        "sessions": {
         "type": "uint32",
         "id": 1
        },
        "nodes": {
         "type": "uint64",
         "id": 2
        },
        "bytes": {
         "type": "uint64",
         "id": 3
        },
        "zxid": {
         "type": "uint64",
         "id": 4
        },
        "closed": {
         "rule": "repeated",
         "type": "string",
         "id": 5
        }
       }
      },
      "SourceStatus": {
       "fields": {
        "source": {
         "type": "string",
         "id": 1
        },
        "configs": {
         "type": "uint32",
         "id": 2
        },
        "directory": {
         "type": "string",
         "id": 3
        },
        "lastError": {
         "type": "string",
         "id": 4
        },
        "lastPublishedRevision": {
         "type": "uint64",
         "id": 5
        },
        "lastErrorCode": {
         "type": "string",
         "id": 10
        },
        "waitsFor": {
         "type": "string",
         "id": 11
        },
        "prefixes": {
         "rule": "repeated",
         "type": "SourcePrefix",
         "id": 12
        },
        "gitCommit": {
         "type": "string",
         "id": 13
        },
        "place": {
         "type": "string",
         "id": 14
        },
        "held": {
         "rule": "repeated",
         "type": "string",
         "id": 15
        },
        "pending": {
         "type": "string",
         "id": 16
        },
        "drift": {
         "rule": "repeated",
         "type": "string",
         "id": 17
        },
        "changeSet": {
         "type": "string",
         "id": 18
        },
        "filesDigest": {
         "type": "string",
         "id": 19
        }
       }
      },
      "SourcePrefix": {
       "fields": {
        "prefix": {
         "type": "string",
         "id": 1
        },
        "sinceMs": {
         "type": "uint64",
         "id": 2
        },
        "author": {
         "type": "string",
         "id": 3
        }
       }
      },
      "InstanceView": {
       "fields": {
        "identity": {
         "type": "ProcessIdentity",
         "id": 1
        },
        "sessionId": {
         "type": "fixed64",
         "id": 2
        },
        "connected": {
         "type": "bool",
         "id": 3
        },
        "member": {
         "type": "string",
         "id": 4
        },
        "startedUnixMs": {
         "type": "uint64",
         "id": 5
        },
        "eventLoopLagMs": {
         "type": "uint32",
         "id": 6
        },
        "configs": {
         "type": "uint32",
         "id": 7
        },
        "configsCurrent": {
         "type": "uint32",
         "id": 8
        },
        "silentMs": {
         "type": "uint64",
         "id": 9
        },
        "fenced": {
         "type": "bool",
         "id": 30
        }
       }
      },
      "KvTxnRequest": {
       "fields": {
        "txn": {
         "type": "TxnRequest",
         "id": 1
        },
        "sessionId": {
         "type": "fixed64",
         "id": 2
        },
        "sequence": {
         "type": "uint64",
         "id": 3
        }
       }
      },
      "KvTxnResponse": {
       "fields": {
        "txn": {
         "type": "TxnResponse",
         "id": 1
        },
        "revision": {
         "type": "uint64",
         "id": 2
        }
       }
      },
      "KvCompactRequest": {
       "fields": {
        "revision": {
         "type": "uint64",
         "id": 1
        }
       }
      },
      "KvCompactResponse": {
       "fields": {}
      },
      "ListMembersRequest": {
       "fields": {
        "orOld": {
         "type": "bool",
         "id": 10
        }
       }
      },
      "AddMemberRequest": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "peer": {
         "type": "string",
         "id": 2
        },
        "learner": {
         "type": "bool",
         "id": 3
        }
       }
      },
      "PromoteMemberRequest": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        }
       }
      },
      "RemoveMemberRequest": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "force": {
         "type": "bool",
         "id": 2
        }
       }
      },
      "TransferLeadershipRequest": {
       "fields": {
        "to": {
         "type": "string",
         "id": 1
        }
       }
      },
      "MembersResponse": {
       "fields": {
        "memberId": {
         "type": "fixed64",
         "id": 1
        },
        "members": {
         "rule": "repeated",
         "type": "MemberStatus",
         "id": 2
        },
        "clusterId": {
         "type": "string",
         "id": 3
        },
        "oldSinceMs": {
         "type": "uint64",
         "id": 10
        }
       }
      },
      "MemberStatus": {
       "fields": {
        "id": {
         "type": "fixed64",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "role": {
         "type": "string",
         "id": 3
        },
        "peer": {
         "type": "string",
         "id": 4
        },
        "clients": {
         "rule": "repeated",
         "type": "string",
         "id": 5
        },
        "version": {
         "type": "string",
         "id": 6
        },
        "joined": {
         "type": "bool",
         "id": 7
        },
        "active": {
         "type": "bool",
         "id": 8
        },
        "wanted": {
         "type": "string",
         "id": 9
        },
        "match": {
         "type": "uint64",
         "id": 10
        },
        "lag": {
         "type": "uint64",
         "id": 11
        },
        "replication": {
         "type": "string",
         "id": 12
        },
        "silentSinceMs": {
         "type": "uint64",
         "id": 60
        }
       }
      },
      "SaveSnapshotRequest": {
       "fields": {
        "needsConfirm": {
         "type": "bool",
         "id": 1
        }
       }
      },
      "ConfirmSnapshotRequest": {
       "fields": {
        "clusterId": {
         "type": "string",
         "id": 1
        },
        "storeEpoch": {
         "type": "uint64",
         "id": 2
        },
        "wallMs": {
         "type": "uint64",
         "id": 3
        }
       }
      },
      "ConfirmSnapshotResponse": {
       "fields": {
        "failure": {
         "type": "Status",
         "id": 1
        }
       }
      },
      "SnapshotPiece": {
       "fields": {
        "bytes": {
         "type": "bytes",
         "id": 1
        },
        "recordsTotal": {
         "type": "uint64",
         "id": 2
        },
        "records": {
         "type": "uint64",
         "id": 3
        }
       }
      },
      "Rollouts": {
       "methods": {
        "List": {
         "requestType": "RolloutsRequest",
         "responseType": "RolloutList"
        },
        "Watch": {
         "requestType": "RolloutsRequest",
         "responseType": "RolloutList",
         "responseStream": true
        },
        "Pause": {
         "requestType": "PauseRolloutRequest",
         "responseType": "RolloutList"
        }
       }
      },
      "RolloutsRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "target": {
         "type": "string",
         "id": 2
        },
        "withWatches": {
         "type": "bool",
         "id": 3
        },
        "orOld": {
         "type": "bool",
         "id": 10
        }
       }
      },
      "PauseRolloutRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "target": {
         "type": "string",
         "id": 2
        },
        "paused": {
         "type": "bool",
         "id": 3
        },
        "author": {
         "type": "string",
         "id": 4
        },
        "reason": {
         "type": "string",
         "id": 5
        }
       }
      },
      "RolloutList": {
       "fields": {
        "rollouts": {
         "rule": "repeated",
         "type": "RolloutView",
         "id": 1
        },
        "watches": {
         "rule": "repeated",
         "type": "WatchView",
         "id": 2
        }
       }
      },
      "WatchView": {
       "fields": {
        "revision": {
         "type": "uint64",
         "id": 1
        },
        "changeSet": {
         "type": "string",
         "id": 2
        },
        "author": {
         "type": "string",
         "id": 3
        },
        "wallMs": {
         "type": "uint64",
         "id": 4
        },
        "names": {
         "rule": "repeated",
         "type": "string",
         "id": 5
        },
        "verdict": {
         "type": "ChangeVerdict",
         "id": 6
        }
       }
      },
      "RolloutView": {
       "fields": {
        "role": {
         "type": "string",
         "id": 1
        },
        "revision": {
         "type": "uint64",
         "id": 2
        },
        "changeSet": {
         "type": "string",
         "id": 3
        },
        "author": {
         "type": "string",
         "id": 4
        },
        "reason": {
         "type": "string",
         "id": 5
        },
        "wallMs": {
         "type": "uint64",
         "id": 6
        },
        "state": {
         "type": "string",
         "id": 7
        },
        "stateBy": {
         "type": "string",
         "id": 8
        },
        "stateReason": {
         "type": "string",
         "id": 9
        },
        "stateMs": {
         "type": "uint64",
         "id": 10
        },
        "step": {
         "type": "uint32",
         "id": 11
        },
        "steps": {
         "type": "uint32",
         "id": 12
        },
        "have": {
         "type": "uint32",
         "id": 13
        },
        "processes": {
         "type": "uint32",
         "id": 14
        },
        "goodMs": {
         "type": "uint32",
         "id": 15
        },
        "watchMs": {
         "type": "uint32",
         "id": 16
        },
        "waitsFor": {
         "type": "string",
         "id": 17
        },
        "braked": {
         "type": "bool",
         "id": 18
        },
        "exits": {
         "type": "uint32",
         "id": 19
        },
        "errors": {
         "type": "double",
         "id": 20
        },
        "errorsOfOthers": {
         "type": "double",
         "id": 21
        },
        "silent": {
         "type": "uint32",
         "id": 22
        },
        "names": {
         "rule": "repeated",
         "type": "string",
         "id": 23
        },
        "undone": {
         "rule": "repeated",
         "type": "string",
         "id": 40
        },
        "waiting": {
         "rule": "repeated",
         "type": "WaitingChangeSet",
         "id": 24
        },
        "blockedMs": {
         "type": "uint32",
         "id": 25
        },
        "troubled": {
         "rule": "repeated",
         "type": "TroubledProcess",
         "id": 26
        },
        "verdict": {
         "type": "ChangeVerdict",
         "id": 27
        },
        "profiles": {
         "type": "CanaryProfiles",
         "id": 28
        }
       }
      },
      "CanaryProfiles": {
       "fields": {
        "changed": {
         "type": "string",
         "id": 1
        },
        "unchanged": {
         "type": "string",
         "id": 2
        },
        "id": {
         "type": "string",
         "id": 3
        },
        "error": {
         "type": "string",
         "id": 4
        },
        "name": {
         "type": "string",
         "id": 5
        },
        "place": {
         "type": "string",
         "id": 6
        },
        "cost": {
         "type": "double",
         "id": 7
        },
        "costWithout": {
         "type": "double",
         "id": 8
        }
       }
      },
      "ChangeVerdict": {
       "fields": {
        "state": {
         "type": "string",
         "id": 1
        },
        "cause": {
         "type": "string",
         "id": 2
        },
        "reason": {
         "type": "string",
         "id": 3
        },
        "role": {
         "type": "string",
         "id": 4
        },
        "changed": {
         "type": "uint32",
         "id": 5
        },
        "changedWell": {
         "type": "uint32",
         "id": 6
        },
        "unchanged": {
         "type": "uint32",
         "id": 7
        },
        "unchangedWell": {
         "type": "uint32",
         "id": 8
        },
        "sickBefore": {
         "rule": "repeated",
         "type": "string",
         "id": 9
        },
        "sickBeforeCount": {
         "type": "uint32",
         "id": 10
        },
        "doubted": {
         "rule": "repeated",
         "type": "string",
         "id": 11
        },
        "idleStandbys": {
         "type": "uint32",
         "id": 12
        },
        "revision": {
         "type": "uint64",
         "id": 13
        },
        "fate": {
         "type": "string",
         "id": 14
        },
        "watchLeftMs": {
         "type": "uint32",
         "id": 15
        },
        "errors": {
         "type": "string",
         "id": 16
        }
       }
      },
      "TroubledProcess": {
       "fields": {
        "role": {
         "type": "string",
         "id": 1
        },
        "instance": {
         "type": "string",
         "id": 2
        },
        "condition": {
         "type": "string",
         "id": 3
        },
        "reason": {
         "type": "string",
         "id": 4
        }
       }
      },
      "WaitingChangeSet": {
       "fields": {
        "id": {
         "type": "string",
         "id": 1
        },
        "names": {
         "rule": "repeated",
         "type": "string",
         "id": 2
        },
        "author": {
         "type": "string",
         "id": 3
        }
       }
      },
      "PlannedRollout": {
       "fields": {
        "role": {
         "type": "string",
         "id": 1
        },
        "steps": {
         "rule": "repeated",
         "type": "PlannedStep",
         "id": 2
        },
        "watchMs": {
         "type": "uint32",
         "id": 3
        },
        "restarts": {
         "type": "uint32",
         "id": 4
        },
        "restartsAtOnce": {
         "type": "uint32",
         "id": 5
        },
        "estimateMs": {
         "type": "uint64",
         "id": 6
        }
       }
      },
      "PlannedWatch": {
       "fields": {
        "watchMs": {
         "type": "uint32",
         "id": 1
        },
        "goesBack": {
         "type": "bool",
         "id": 2
        }
       }
      },
      "PlannedStep": {
       "fields": {
        "instances": {
         "rule": "repeated",
         "type": "string",
         "id": 1
        }
       }
      },
      "Changes": {
       "methods": {
        "Plan": {
         "requestType": "ApplyRequest",
         "requestStream": true,
         "responseType": "PlanPiece",
         "responseStream": true
        },
        "Follow": {
         "requestType": "FollowRequest",
         "responseType": "FollowView",
         "responseStream": true
        },
        "Undo": {
         "requestType": "UndoRequest",
         "responseType": "PublishResult"
        },
        "FindChangeSet": {
         "requestType": "FindChangeSetRequest",
         "responseType": "FoundChangeSet"
        },
        "PlanUndo": {
         "requestType": "UndoRequest",
         "responseType": "PublishResult"
        },
        "PlanRollback": {
         "requestType": "RollbackRequest",
         "responseType": "PublishResult"
        },
        "GuardedUndo": {
         "requestType": "GuardedUndoRequest",
         "responseType": "PublishResult"
        },
        "UndoPart": {
         "requestType": "UndoPartRequest",
         "responseType": "PublishResult"
        },
        "GuardedRollback": {
         "requestType": "GuardedRollbackRequest",
         "responseType": "PublishResult"
        },
        "GuardedEdit": {
         "requestType": "EditRequest",
         "requestStream": true,
         "responseType": "PublishResult",
         "responseStream": true
        },
        "EndWave": {
         "requestType": "EndWaveRequest",
         "responseType": "EndWaveResponse"
        },
        "Diff": {
         "requestType": "DiffRequest",
         "responseType": "PlannedConfig"
        },
        "Files": {
         "requestType": "FilesRequest",
         "responseType": "LiveFile",
         "responseStream": true
        },
        "Edit": {
         "requestType": "EditRequest",
         "requestStream": true,
         "responseType": "PublishResult",
         "responseStream": true
        },
        "Explain": {
         "requestType": "ExplainRequest",
         "responseType": "ExplainResponse"
        }
       }
      },
      "ExplainRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "pointer": {
         "type": "string",
         "id": 3
        },
        "asInstance": {
         "type": "string",
         "id": 4
        },
        "asLabels": {
         "keyType": "string",
         "type": "string",
         "id": 5
        },
        "orOld": {
         "type": "bool",
         "id": 10
        }
       }
      },
      "ExplainResponse": {
       "fields": {
        "values": {
         "rule": "repeated",
         "type": "Explanation",
         "id": 1
        },
        "revision": {
         "type": "uint64",
         "id": 2
        },
        "author": {
         "type": "string",
         "id": 3
        },
        "reason": {
         "type": "string",
         "id": 4
        },
        "source": {
         "type": "string",
         "id": 5
        },
        "action": {
         "type": "string",
         "id": 6
        },
        "wallMs": {
         "type": "uint64",
         "id": 7
        }
       }
      },
      "Explanation": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "pointer": {
         "type": "string",
         "id": 2
        },
        "valueJson": {
         "type": "string",
         "id": 3
        },
        "layers": {
         "rule": "repeated",
         "type": "ExplainedLayer",
         "id": 4
        },
        "refs": {
         "rule": "repeated",
         "type": "ExplainedRef",
         "id": 5
        }
       }
      },
      "ExplainedLayer": {
       "fields": {
        "kind": {
         "type": "string",
         "id": 1
        },
        "file": {
         "type": "string",
         "id": 2
        },
        "line": {
         "type": "uint32",
         "id": 3
        },
        "column": {
         "type": "uint32",
         "id": 4
        },
        "pointer": {
         "type": "string",
         "id": 5
        },
        "when": {
         "keyType": "string",
         "type": "string",
         "id": 6
        },
        "effect": {
         "type": "string",
         "id": 7
        },
        "valueJson": {
         "type": "string",
         "id": 8
        }
       }
      },
      "ExplainedRef": {
       "fields": {
        "text": {
         "type": "string",
         "id": 1
        },
        "from": {
         "type": "Explanation",
         "id": 2
        }
       }
      },
      "PlanPiece": {
       "oneofs": {
        "kind": {
         "oneof": [
          "summary",
          "config",
          "lacking"
         ]
        }
       },
       "fields": {
        "summary": {
         "type": "PlanSummary",
         "id": 1
        },
        "config": {
         "type": "PlannedConfig",
         "id": 2
        },
        "lacking": {
         "type": "LackingParts",
         "id": 3
        }
       }
      },
      "PlanSummary": {
       "fields": {
        "ok": {
         "type": "bool",
         "id": 1
        },
        "diagnostics": {
         "rule": "repeated",
         "type": "Diagnostic",
         "id": 2
        },
        "refusals": {
         "rule": "repeated",
         "type": "Status",
         "id": 3
        },
        "revision": {
         "type": "uint64",
         "id": 4
        },
        "clusterId": {
         "type": "string",
         "id": 5
        },
        "storeEpoch": {
         "type": "uint64",
         "id": 6
        },
        "configs": {
         "type": "uint32",
         "id": 7
        },
        "processes": {
         "type": "uint32",
         "id": 8
        },
        "affected": {
         "type": "uint32",
         "id": 9
        },
        "unknown": {
         "type": "uint32",
         "id": 10
        },
        "unreachableMembers": {
         "rule": "repeated",
         "type": "string",
         "id": 11
        },
        "holds": {
         "rule": "repeated",
         "type": "PlanHold",
         "id": 12
        },
        "guards": {
         "rule": "repeated",
         "type": "PlanGuard",
         "id": 13
        },
        "rollouts": {
         "rule": "repeated",
         "type": "PlannedRollout",
         "id": 45
        },
        "touches": {
         "type": "ProcessTouches",
         "id": 50
        },
        "unseen": {
         "rule": "repeated",
         "type": "UnseenPublish",
         "id": 51
        },
        "differing": {
         "rule": "repeated",
         "type": "string",
         "id": 52
        },
        "released": {
         "rule": "repeated",
         "type": "string",
         "id": 53
        },
        "leftOut": {
         "rule": "repeated",
         "type": "string",
         "id": 55
        },
        "watch": {
         "type": "PlannedWatch",
         "id": 57
        }
       }
      },
      "PlanHold": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "author": {
         "type": "string",
         "id": 2
        },
        "reason": {
         "type": "string",
         "id": 3
        },
        "wallMs": {
         "type": "uint64",
         "id": 4
        }
       }
      },
      "PlanGuard": {
       "fields": {
        "kind": {
         "type": "string",
         "id": 1
        },
        "message": {
         "type": "string",
         "id": 2
        }
       }
      },
      "PlannedConfig": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "kind": {
         "type": "string",
         "id": 2
        },
        "fromRevision": {
         "type": "uint64",
         "id": 3
        },
        "digest": {
         "type": "string",
         "id": 4
        },
        "audience": {
         "keyType": "string",
         "type": "string",
         "id": 5
        },
        "nobody": {
         "type": "bool",
         "id": 6
        },
        "hasSchema": {
         "type": "bool",
         "id": 7
        },
        "processes": {
         "type": "uint32",
         "id": 8
        },
        "affected": {
         "type": "uint32",
         "id": 9
        },
        "outcomes": {
         "rule": "repeated",
         "type": "PlannedOutcome",
         "id": 10
        },
        "outcomesTotal": {
         "type": "uint32",
         "id": 11
        },
        "types": {
         "rule": "repeated",
         "type": "TypeChange",
         "id": 12
        },
        "toRevision": {
         "type": "uint64",
         "id": 13
        },
        "diff": {
         "type": "Difference",
         "id": 60
        }
       }
      },
      "PlannedOutcome": {
       "fields": {
        "overlays": {
         "rule": "repeated",
         "type": "string",
         "id": 1
        },
        "overlaysBefore": {
         "rule": "repeated",
         "type": "string",
         "id": 2
        },
        "hadValue": {
         "type": "bool",
         "id": 3
        },
        "hasValue": {
         "type": "bool",
         "id": 4
        },
        "changed": {
         "type": "bool",
         "id": 5
        },
        "paths": {
         "rule": "repeated",
         "type": "PathChange",
         "id": 6
        },
        "pathsTotal": {
         "type": "uint32",
         "id": 7
        },
        "processes": {
         "type": "uint32",
         "id": 8
        },
        "away": {
         "type": "uint32",
         "id": 9
        },
        "unknown": {
         "type": "uint32",
         "id": 10
        },
        "instances": {
         "rule": "repeated",
         "type": "string",
         "id": 11
        },
        "diff": {
         "type": "Difference",
         "id": 60
        }
       }
      },
      "TypeChange": {
       "fields": {
        "pointer": {
         "type": "string",
         "id": 1
        },
        "before": {
         "type": "string",
         "id": 2
        },
        "after": {
         "type": "string",
         "id": 3
        },
        "overlays": {
         "rule": "repeated",
         "type": "string",
         "id": 4
        }
       }
      },
      "FollowRequest": {
       "oneofs": {
        "_watchMs": {
         "oneof": [
          "watchMs"
         ]
        }
       },
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "names": {
         "rule": "repeated",
         "type": "string",
         "id": 2
        },
        "revision": {
         "type": "uint64",
         "id": 3
        },
        "share": {
         "type": "double",
         "id": 4
        },
        "count": {
         "type": "uint32",
         "id": 5
        },
        "selector": {
         "keyType": "string",
         "type": "string",
         "id": 6
        },
        "timeoutMs": {
         "type": "uint32",
         "id": 7
        },
        "settled": {
         "type": "bool",
         "id": 8
        },
        "watchMs": {
         "type": "uint32",
         "id": 9,
         "options": {
          "proto3_optional": true
         }
        }
       }
      },
      "FollowView": {
       "fields": {
        "processes": {
         "type": "uint32",
         "id": 1
        },
        "applied": {
         "type": "uint32",
         "id": 2
        },
        "rejected": {
         "type": "uint32",
         "id": 3
        },
        "failed": {
         "type": "uint32",
         "id": 4
        },
        "away": {
         "type": "uint32",
         "id": 5
        },
        "unknown": {
         "type": "uint32",
         "id": 6
        },
        "pending": {
         "type": "uint32",
         "id": 7
        },
        "waiting": {
         "type": "uint32",
         "id": 8
        },
        "ended": {
         "type": "bool",
         "id": 9
        },
        "enough": {
         "type": "bool",
         "id": 10
        },
        "missing": {
         "rule": "repeated",
         "type": "LedgerRow",
         "id": 11
        },
        "unreachableMembers": {
         "rule": "repeated",
         "type": "string",
         "id": 12
        },
        "revision": {
         "type": "uint64",
         "id": 13
        },
        "settling": {
         "type": "Settling",
         "id": 20
        },
        "written": {
         "type": "uint32",
         "id": 30
        },
        "signalled": {
         "type": "uint32",
         "id": 31
        },
        "joining": {
         "type": "uint32",
         "id": 32
        },
        "unbridged": {
         "rule": "repeated",
         "type": "UnbridgedNode",
         "id": 33
        },
        "needsRestart": {
         "type": "uint32",
         "id": 34
        },
        "verdict": {
         "type": "ChangeVerdict",
         "id": 35
        },
        "unchanged": {
         "type": "uint32",
         "id": 36
        }
       }
      },
      "UnbridgedNode": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "path": {
         "type": "string",
         "id": 2
        },
        "reason": {
         "type": "string",
         "id": 3
        },
        "failed": {
         "type": "bool",
         "id": 4
        }
       }
      },
      "Settling": {
       "fields": {
        "unhealthy": {
         "type": "uint32",
         "id": 1
        },
        "deploying": {
         "type": "uint32",
         "id": 2
        },
        "unsettled": {
         "rule": "repeated",
         "type": "UnsettledProcess",
         "id": 3
        },
        "skipped": {
         "rule": "repeated",
         "type": "UnsettledProcess",
         "id": 4
        },
        "skippedCount": {
         "type": "uint32",
         "id": 5
        },
        "unknownRoles": {
         "rule": "repeated",
         "type": "string",
         "id": 6
        },
        "unchecked": {
         "type": "uint32",
         "id": 10
        },
        "troubled": {
         "rule": "repeated",
         "type": "TroubledProcess",
         "id": 11
        },
        "idleMetrics": {
         "rule": "repeated",
         "type": "string",
         "id": 12
        }
       }
      },
      "UnsettledProcess": {
       "fields": {
        "role": {
         "type": "string",
         "id": 1
        },
        "instance": {
         "type": "string",
         "id": 2
        },
        "state": {
         "type": "string",
         "id": 3
        },
        "reason": {
         "type": "string",
         "id": 4
        },
        "wasSick": {
         "type": "bool",
         "id": 5
        }
       }
      },
      "UndoRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "changeSet": {
         "type": "string",
         "id": 2
        },
        "author": {
         "type": "string",
         "id": 3
        },
        "reason": {
         "type": "string",
         "id": 4
        },
        "spreadMs": {
         "type": "uint32",
         "id": 5
        },
        "takeBackId": {
         "type": "string",
         "id": 6
        }
       }
      },
      "FindChangeSetRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "changeSet": {
         "type": "string",
         "id": 2
        },
        "author": {
         "type": "string",
         "id": 3
        }
       }
      },
      "FoundChangeSet": {
       "fields": {
        "set": {
         "type": "ChangeSetView",
         "id": 1
        },
        "afterUndo": {
         "type": "bool",
         "id": 2
        },
        "secretUsers": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        },
        "afterRevert": {
         "type": "bool",
         "id": 4
        },
        "wentBack": {
         "type": "ChangeSetView",
         "id": 5
        }
       }
      },
      "GuardedUndoRequest": {
       "fields": {
        "undo": {
         "type": "UndoRequest",
         "id": 1
        },
        "maxAffected": {
         "type": "double",
         "id": 2
        },
        "dryRun": {
         "type": "bool",
         "id": 3
        }
       }
      },
      "UndoPartRequest": {
       "fields": {
        "undo": {
         "type": "UndoRequest",
         "id": 1
        },
        "maxAffected": {
         "type": "double",
         "id": 2
        },
        "dryRun": {
         "type": "bool",
         "id": 3
        },
        "name": {
         "type": "string",
         "id": 4
        }
       }
      },
      "GuardedRollbackRequest": {
       "fields": {
        "rollback": {
         "type": "RollbackRequest",
         "id": 1
        },
        "maxAffected": {
         "type": "double",
         "id": 2
        },
        "dryRun": {
         "type": "bool",
         "id": 3
        }
       }
      },
      "DiffRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "fromRevision": {
         "type": "uint64",
         "id": 3
        },
        "fromStepsBack": {
         "type": "uint32",
         "id": 4
        },
        "toRevision": {
         "type": "uint64",
         "id": 5
        },
        "toStepsBack": {
         "type": "uint32",
         "id": 6
        },
        "orOld": {
         "type": "bool",
         "id": 10
        },
        "wholeDiff": {
         "type": "bool",
         "id": 60
        }
       }
      },
      "FilesRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "names": {
         "rule": "repeated",
         "type": "string",
         "id": 2
        },
        "source": {
         "type": "string",
         "id": 3
        }
       }
      },
      "LiveFile": {
       "fields": {
        "path": {
         "type": "string",
         "id": 1
        },
        "bytes": {
         "type": "bytes",
         "id": 2
        },
        "last": {
         "type": "bool",
         "id": 3
        },
        "config": {
         "type": "string",
         "id": 4
        },
        "revision": {
         "type": "uint64",
         "id": 5
        },
        "source": {
         "type": "string",
         "id": 6
        },
        "format": {
         "type": "string",
         "id": 7
        }
       }
      },
      "EditRequest": {
       "oneofs": {
        "kind": {
         "oneof": [
          "header",
          "file"
         ]
        }
       },
       "fields": {
        "header": {
         "type": "EditHeader",
         "id": 1
        },
        "file": {
         "type": "ApplyFile",
         "id": 2
        }
       }
      },
      "EditHeader": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "baseRevision": {
         "type": "uint64",
         "id": 3
        },
        "author": {
         "type": "string",
         "id": 4
        },
        "reason": {
         "type": "string",
         "id": 5
        },
        "dryRun": {
         "type": "bool",
         "id": 6
        },
        "spreadMs": {
         "type": "uint32",
         "id": 7
        },
        "maxAffected": {
         "type": "double",
         "id": 8
        }
       }
      },
      "EndWaveRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "changeSet": {
         "type": "string",
         "id": 2
        }
       }
      },
      "EndWaveResponse": {
       "fields": {}
      },
      "Control": {
       "methods": {
        "Pending": {
         "requestType": "PendingRequest",
         "responseType": "PendingResponse"
        },
        "Approve": {
         "requestType": "VerdictRequest",
         "responseType": "PublishResult"
        },
        "PlanApproval": {
         "requestType": "VerdictRequest",
         "responseType": "PublishResult"
        },
        "ApproveAhead": {
         "requestType": "VerdictRequest",
         "responseType": "ApproveAheadResponse"
        },
        "Reject": {
         "requestType": "VerdictRequest",
         "responseType": "PendingSet"
        },
        "ChangeSets": {
         "requestType": "ChangeSetsRequest",
         "responseType": "ChangeSetsResponse"
        },
        "Events": {
         "requestType": "EventsRequest",
         "responseType": "EventBatch",
         "responseStream": true
        }
       }
      },
      "PendingRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "id": {
         "type": "string",
         "id": 2
        },
        "orOld": {
         "type": "bool",
         "id": 10
        },
        "wholeDiff": {
         "type": "bool",
         "id": 60
        }
       }
      },
      "PendingResponse": {
       "fields": {
        "sets": {
         "rule": "repeated",
         "type": "PendingSet",
         "id": 1
        }
       }
      },
      "PendingSet": {
       "fields": {
        "id": {
         "type": "string",
         "id": 1
        },
        "source": {
         "type": "string",
         "id": 2
        },
        "author": {
         "type": "string",
         "id": 3
        },
        "reason": {
         "type": "string",
         "id": 4
        },
        "action": {
         "type": "string",
         "id": 5
        },
        "gitCommit": {
         "type": "string",
         "id": 6
        },
        "wallMs": {
         "type": "uint64",
         "id": 7
        },
        "expiresMs": {
         "type": "uint64",
         "id": 8
        },
        "guards": {
         "rule": "repeated",
         "type": "GuardView",
         "id": 9
        },
        "names": {
         "rule": "repeated",
         "type": "string",
         "id": 10
        },
        "changes": {
         "type": "uint32",
         "id": 11
        },
        "deltas": {
         "rule": "repeated",
         "type": "ConfigDelta",
         "id": 12
        },
        "stale": {
         "type": "bool",
         "id": 13
        },
        "rejectedBy": {
         "type": "string",
         "id": 14
        },
        "rejectedReason": {
         "type": "string",
         "id": 15
        },
        "lacksSecrets": {
         "rule": "repeated",
         "type": "string",
         "id": 16
        },
        "touches": {
         "type": "ProcessTouches",
         "id": 17
        },
        "filesDigest": {
         "type": "string",
         "id": 18
        }
       }
      },
      "GuardView": {
       "fields": {
        "kind": {
         "type": "string",
         "id": 1
        },
        "message": {
         "type": "string",
         "id": 2
        }
       }
      },
      "VerdictRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "id": {
         "type": "string",
         "id": 2
        },
        "author": {
         "type": "string",
         "id": 3
        },
        "reason": {
         "type": "string",
         "id": 4
        },
        "stop": {
         "type": "bool",
         "id": 5
        },
        "filesDigest": {
         "type": "string",
         "id": 6
        },
        "names": {
         "rule": "repeated",
         "type": "string",
         "id": 7
        }
       }
      },
      "ApproveAheadResponse": {
       "fields": {}
      },
      "ChangeSetsRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "limit": {
         "type": "uint32",
         "id": 2
        },
        "diff": {
         "type": "bool",
         "id": 3
        },
        "orOld": {
         "type": "bool",
         "id": 10
        }
       }
      },
      "ChangeSetsResponse": {
       "fields": {
        "sets": {
         "rule": "repeated",
         "type": "ChangeSetView",
         "id": 1
        },
        "oldSinceMs": {
         "type": "uint64",
         "id": 10
        }
       }
      },
      "ChangeSetView": {
       "fields": {
        "revision": {
         "type": "uint64",
         "id": 1
        },
        "id": {
         "type": "string",
         "id": 2
        },
        "names": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        },
        "removed": {
         "rule": "repeated",
         "type": "string",
         "id": 4
        },
        "author": {
         "type": "string",
         "id": 5
        },
        "reason": {
         "type": "string",
         "id": 6
        },
        "source": {
         "type": "string",
         "id": 7
        },
        "action": {
         "type": "string",
         "id": 8
        },
        "wallMs": {
         "type": "uint64",
         "id": 9
        },
        "approvedBy": {
         "type": "string",
         "id": 10
        },
        "approvedReason": {
         "type": "string",
         "id": 11
        },
        "deltas": {
         "rule": "repeated",
         "type": "ConfigDelta",
         "id": 12
        },
        "secret": {
         "type": "SecretChange",
         "id": 13
        },
        "undoneBy": {
         "type": "string",
         "id": 14
        },
        "undone": {
         "type": "bool",
         "id": 15
        },
        "waveEnded": {
         "type": "bool",
         "id": 16
        },
        "rolloutRestored": {
         "type": "bool",
         "id": 17
        },
        "isRevert": {
         "type": "bool",
         "id": 18
        },
        "isKept": {
         "type": "bool",
         "id": 30
        },
        "isDoubted": {
         "type": "bool",
         "id": 31
        },
        "verdict": {
         "type": "ChangeVerdict",
         "id": 19
        }
       }
      },
      "EventsRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "after": {
         "type": "uint64",
         "id": 2
        },
        "last": {
         "type": "uint32",
         "id": 3
        },
        "follow": {
         "type": "bool",
         "id": 4
        },
        "process": {
         "type": "string",
         "id": 5
        },
        "configs": {
         "rule": "repeated",
         "type": "string",
         "id": 6
        },
        "orOld": {
         "type": "bool",
         "id": 10
        }
       }
      },
      "EventBatch": {
       "fields": {
        "events": {
         "rule": "repeated",
         "type": "EventView",
         "id": 1
        },
        "revision": {
         "type": "uint64",
         "id": 2
        },
        "caughtUp": {
         "type": "bool",
         "id": 3
        },
        "oldest": {
         "type": "uint64",
         "id": 4
        },
        "byProcess": {
         "type": "bool",
         "id": 5
        },
        "oldSinceMs": {
         "type": "uint64",
         "id": 10
        }
       }
      },
      "EventView": {
       "fields": {
        "revision": {
         "type": "uint64",
         "id": 1
        },
        "wallMs": {
         "type": "uint64",
         "id": 2
        },
        "kind": {
         "type": "string",
         "id": 3
        },
        "text": {
         "type": "string",
         "id": 4
        },
        "author": {
         "type": "string",
         "id": 5
        },
        "reason": {
         "type": "string",
         "id": 6
        },
        "source": {
         "type": "string",
         "id": 7
        },
        "names": {
         "rule": "repeated",
         "type": "string",
         "id": 8
        },
        "changeSet": {
         "type": "string",
         "id": 9
        },
        "code": {
         "type": "string",
         "id": 10
        },
        "about": {
         "type": "string",
         "id": 11
        },
        "ending": {
         "type": "string",
         "id": 12
        },
        "cause": {
         "type": "ProcessCause",
         "id": 13
        }
       }
      },
      "Secrets": {
       "methods": {
        "Put": {
         "requestType": "PutSecretRequest",
         "responseType": "PutSecretResponse"
        },
        "RollOut": {
         "requestType": "PutSecretRequest",
         "responseType": "PublishResult"
        },
        "Plan": {
         "requestType": "PlanSecretRequest",
         "responseType": "PlanSecretResponse"
        },
        "List": {
         "requestType": "ListSecretsRequest",
         "responseType": "ListSecretsResponse"
        },
        "Remove": {
         "requestType": "RemoveSecretRequest",
         "responseType": "RemoveSecretResponse"
        },
        "Reseal": {
         "requestType": "ResealRequest",
         "responseType": "ResealResponse"
        }
       }
      },
      "PutSecretRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "value": {
         "type": "bytes",
         "id": 3
        },
        "author": {
         "type": "string",
         "id": 4
        },
        "reason": {
         "type": "string",
         "id": 5
        },
        "mustExist": {
         "type": "bool",
         "id": 6
        },
        "wave": {
         "type": "Wave",
         "id": 7
        },
        "now": {
         "type": "bool",
         "id": 8
        }
       }
      },
      "PlanSecretRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "value": {
         "type": "bytes",
         "id": 3
        },
        "mustExist": {
         "type": "bool",
         "id": 4
        },
        "rollout": {
         "type": "bool",
         "id": 5
        },
        "now": {
         "type": "bool",
         "id": 6
        }
       }
      },
      "PlanSecretResponse": {
       "fields": {
        "revision": {
         "type": "uint64",
         "id": 1
        },
        "isLive": {
         "type": "bool",
         "id": 2
        }
       }
      },
      "PutSecretResponse": {
       "fields": {
        "revision": {
         "type": "uint64",
         "id": 1
        },
        "version": {
         "type": "uint64",
         "id": 2
        },
        "usedBy": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        },
        "touches": {
         "type": "ProcessTouches",
         "id": 4
        },
        "skippedSteps": {
         "rule": "repeated",
         "type": "string",
         "id": 5
        },
        "watch": {
         "type": "PlannedWatch",
         "id": 6
        }
       }
      },
      "ListSecretsRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        }
       }
      },
      "SecretSummary": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "version": {
         "type": "uint64",
         "id": 2
        },
        "revision": {
         "type": "uint64",
         "id": 3
        },
        "key": {
         "type": "string",
         "id": 4
        },
        "opens": {
         "type": "bool",
         "id": 5
        },
        "author": {
         "type": "string",
         "id": 6
        },
        "reason": {
         "type": "string",
         "id": 7
        },
        "wallMs": {
         "type": "uint64",
         "id": 8
        },
        "usedBy": {
         "rule": "repeated",
         "type": "string",
         "id": 9
        }
       }
      },
      "ListSecretsResponse": {
       "fields": {
        "secrets": {
         "rule": "repeated",
         "type": "SecretSummary",
         "id": 1
        },
        "sealsWith": {
         "type": "string",
         "id": 2
        }
       }
      },
      "RemoveSecretRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        }
       }
      },
      "RemoveSecretResponse": {
       "fields": {
        "revision": {
         "type": "uint64",
         "id": 1
        }
       }
      },
      "ResealRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        }
       }
      },
      "ResealResponse": {
       "fields": {
        "resealed": {
         "type": "uint32",
         "id": 1
        },
        "already": {
         "type": "uint32",
         "id": 2
        }
       }
      },
      "Access": {
       "methods": {
        "CreateToken": {
         "requestType": "CreateTokenRequest",
         "responseType": "TokenView"
        },
        "ListTokens": {
         "requestType": "ListTokensRequest",
         "responseType": "ListTokensResponse"
        },
        "RevokeToken": {
         "requestType": "RevokeTokenRequest",
         "responseType": "TokenView"
        },
        "Check": {
         "requestType": "CheckAccessRequest",
         "responseType": "AccessVerdict"
        }
       }
      },
      "CreateTokenRequest": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "hash": {
         "type": "string",
         "id": 2
        },
        "ttlMs": {
         "type": "uint64",
         "id": 3
        },
        "author": {
         "type": "string",
         "id": 4
        }
       }
      },
      "TokenView": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "state": {
         "type": "string",
         "id": 2
        },
        "author": {
         "type": "string",
         "id": 3
        },
        "createdMs": {
         "type": "uint64",
         "id": 4
        },
        "endsMs": {
         "type": "uint64",
         "id": 5
        }
       }
      },
      "ListTokensRequest": {
       "fields": {}
      },
      "ListTokensResponse": {
       "fields": {
        "tokens": {
         "rule": "repeated",
         "type": "TokenView",
         "id": 1
        }
       }
      },
      "RevokeTokenRequest": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "author": {
         "type": "string",
         "id": 2
        },
        "names": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        }
       }
      },
      "CheckAccessRequest": {
       "fields": {
        "who": {
         "type": "string",
         "id": 1
        },
        "action": {
         "type": "string",
         "id": 2
        },
        "name": {
         "type": "string",
         "id": 3
        }
       }
      },
      "AccessVerdict": {
       "fields": {
        "allowed": {
         "type": "bool",
         "id": 1
        },
        "line": {
         "type": "uint32",
         "id": 2
        },
        "reason": {
         "type": "string",
         "id": 3
        }
       }
      },
      "Deploy": {
       "methods": {
        "Hosts": {
         "requestType": "HostsRequest",
         "responseType": "HostsResponse"
        },
        "ChangeHost": {
         "requestType": "ChangeHostRequest",
         "responseType": "ChangeHostResponse"
        },
        "Placements": {
         "requestType": "PlacementsRequest",
         "responseType": "PlacementsResponse"
        },
        "Restart": {
         "requestType": "RestartRequest",
         "responseType": "RestartResponse"
        },
        "Action": {
         "requestType": "ActionRequest",
         "responseType": "ActionView"
        },
        "Logs": {
         "requestType": "LogsRequest",
         "responseType": "LogsResponse"
        },
        "Runs": {
         "requestType": "RunsRequest",
         "responseType": "RunsResponse"
        },
        "DataFolders": {
         "requestType": "DataFoldersRequest",
         "responseType": "DataFoldersResponse"
        },
        "ChangeData": {
         "requestType": "ChangeDataRequest",
         "responseType": "ChangeDataResponse"
        },
        "Questions": {
         "requestType": "AgentQuestionsRequest",
         "responseType": "AgentAsk",
         "responseStream": true
        },
        "Answer": {
         "requestType": "AgentAnswerRequest",
         "responseType": "AgentAnswerResponse"
        }
       }
      },
      "AgentQuestionsRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "host": {
         "type": "string",
         "id": 2
        }
       }
      },
      "AgentAnswerRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "host": {
         "type": "string",
         "id": 2
        },
        "answer": {
         "type": "AgentAnswer",
         "id": 3
        }
       }
      },
      "AgentAnswerResponse": {
       "fields": {}
      },
      "HostsRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "orOld": {
         "type": "bool",
         "id": 10
        }
       }
      },
      "HostsResponse": {
       "fields": {
        "hosts": {
         "rule": "repeated",
         "type": "HostView",
         "id": 1
        },
        "brake": {
         "type": "string",
         "id": 2
        },
        "brakeMs": {
         "type": "uint64",
         "id": 3
        },
        "oldSinceMs": {
         "type": "uint64",
         "id": 10
        }
       }
      },
      "HostView": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "state": {
         "type": "string",
         "id": 2
        },
        "sinceMs": {
         "type": "uint64",
         "id": 3
        },
        "labels": {
         "keyType": "string",
         "type": "string",
         "id": 4
        },
        "processes": {
         "type": "uint32",
         "id": 5
        },
        "up": {
         "type": "uint32",
         "id": 6
        },
        "drainedBy": {
         "type": "string",
         "id": 7
        },
        "drainedMs": {
         "type": "uint64",
         "id": 8
        },
        "drainedReason": {
         "type": "string",
         "id": 9
        },
        "users": {
         "rule": "repeated",
         "type": "string",
         "id": 10
        },
        "folders": {
         "rule": "repeated",
         "type": "string",
         "id": 11
        },
        "memoryBytes": {
         "type": "uint64",
         "id": 12
        },
        "version": {
         "type": "string",
         "id": 13
        },
        "stopped": {
         "type": "uint32",
         "id": 14
        }
       }
      },
      "ChangeHostRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "action": {
         "type": "string",
         "id": 3
        },
        "author": {
         "type": "string",
         "id": 4
        },
        "reason": {
         "type": "string",
         "id": 5
        }
       }
      },
      "ChangeHostResponse": {
       "fields": {
        "processes": {
         "type": "uint32",
         "id": 1
        },
        "verdictRevision": {
         "type": "uint64",
         "id": 2
        }
       }
      },
      "PlacementsRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "target": {
         "type": "string",
         "id": 2
        },
        "withUsage": {
         "type": "bool",
         "id": 3
        },
        "after": {
         "type": "string",
         "id": 4
        }
       }
      },
      "PlacementsResponse": {
       "fields": {
        "placements": {
         "rule": "repeated",
         "type": "PlacementView",
         "id": 1
        },
        "next": {
         "type": "string",
         "id": 2
        }
       }
      },
      "PlacementView": {
       "fields": {
        "role": {
         "type": "string",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "host": {
         "type": "string",
         "id": 3
        },
        "state": {
         "type": "string",
         "id": 4
        },
        "sinceMs": {
         "type": "uint64",
         "id": 5
        },
        "reason": {
         "type": "string",
         "id": 6
        },
        "up": {
         "type": "bool",
         "id": 7
        },
        "restartDue": {
         "type": "bool",
         "id": 8
        },
        "pid": {
         "type": "uint32",
         "id": 9
        },
        "version": {
         "type": "string",
         "id": 10
        },
        "restarts": {
         "type": "uint32",
         "id": 11
        },
        "exits": {
         "rule": "repeated",
         "type": "ExitView",
         "id": 12
        },
        "labels": {
         "keyType": "string",
         "type": "string",
         "id": 13
        },
        "addresses": {
         "keyType": "string",
         "type": "string",
         "id": 14
        },
        "usage": {
         "type": "PlacementUsage",
         "id": 15
        },
        "dataHost": {
         "type": "string",
         "id": 20
        }
       }
      },
      "ExitView": {
       "fields": {
        "wallMs": {
         "type": "uint64",
         "id": 1
        },
        "reason": {
         "type": "string",
         "id": 2
        },
        "cause": {
         "type": "ProcessCause",
         "id": 3
        }
       }
      },
      "PlacementUsage": {
       "fields": {
        "cpu": {
         "type": "uint32",
         "id": 1
        },
        "rssBytes": {
         "type": "uint64",
         "id": 2
        },
        "descriptors": {
         "type": "uint32",
         "id": 3
        }
       }
      },
      "RestartRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "target": {
         "type": "string",
         "id": 2
        },
        "author": {
         "type": "string",
         "id": 3
        },
        "reason": {
         "type": "string",
         "id": 4
        },
        "dryRun": {
         "type": "bool",
         "id": 5
        },
        "watchMs": {
         "type": "uint32",
         "id": 6
        }
       }
      },
      "RestartResponse": {
       "fields": {
        "processes": {
         "rule": "repeated",
         "type": "string",
         "id": 1
        },
        "verdictRevision": {
         "type": "uint64",
         "id": 2
        }
       }
      },
      "ActionRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "revision": {
         "type": "uint64",
         "id": 2
        }
       }
      },
      "ActionView": {
       "fields": {
        "verdict": {
         "type": "ChangeVerdict",
         "id": 1
        },
        "unfinished": {
         "rule": "repeated",
         "type": "PlacementView",
         "id": 2
        },
        "sick": {
         "rule": "repeated",
         "type": "PlacementView",
         "id": 3
        }
       }
      },
      "RunsRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "target": {
         "type": "string",
         "id": 2
        },
        "limit": {
         "type": "uint32",
         "id": 3
        }
       }
      },
      "RunsResponse": {
       "fields": {
        "runs": {
         "rule": "repeated",
         "type": "JobRun",
         "id": 1
        },
        "more": {
         "type": "uint32",
         "id": 2
        }
       }
      },
      "JobRun": {
       "fields": {
        "role": {
         "type": "string",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "firingMs": {
         "type": "uint64",
         "id": 3
        },
        "cause": {
         "type": "string",
         "id": 4
        },
        "host": {
         "type": "string",
         "id": 5
        },
        "attempts": {
         "type": "uint32",
         "id": 6
        },
        "startedMs": {
         "type": "uint64",
         "id": 7
        },
        "endedMs": {
         "type": "uint64",
         "id": 8
        },
        "result": {
         "type": "string",
         "id": 9
        },
        "reason": {
         "type": "string",
         "id": 10
        },
        "skipped": {
         "type": "uint32",
         "id": 11
        },
        "endCause": {
         "type": "ProcessCause",
         "id": 12
        }
       }
      },
      "LogsRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "target": {
         "type": "string",
         "id": 2
        },
        "lines": {
         "type": "uint32",
         "id": 3
        },
        "cursor": {
         "type": "string",
         "id": 4
        },
        "orOld": {
         "type": "bool",
         "id": 10
        }
       }
      },
      "LogsResponse": {
       "fields": {
        "text": {
         "type": "bytes",
         "id": 1
        },
        "cursor": {
         "type": "string",
         "id": 2
        },
        "more": {
         "type": "bool",
         "id": 3
        },
        "oldSinceMs": {
         "type": "uint64",
         "id": 10
        }
       }
      },
      "DataFoldersRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "after": {
         "type": "string",
         "id": 2
        }
       }
      },
      "DataFoldersResponse": {
       "fields": {
        "folders": {
         "rule": "repeated",
         "type": "DataFolderView",
         "id": 1
        },
        "next": {
         "type": "string",
         "id": 2
        }
       }
      },
      "DataFolderView": {
       "fields": {
        "role": {
         "type": "string",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "host": {
         "type": "string",
         "id": 3
        },
        "state": {
         "type": "string",
         "id": 4
        },
        "hostState": {
         "type": "string",
         "id": 5
        }
       }
      },
      "ChangeDataRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "action": {
         "type": "string",
         "id": 3
        },
        "host": {
         "type": "string",
         "id": 4
        },
        "empty": {
         "type": "bool",
         "id": 5
        },
        "author": {
         "type": "string",
         "id": 6
        },
        "reason": {
         "type": "string",
         "id": 7
        },
        "dryRun": {
         "type": "bool",
         "id": 8
        }
       }
      },
      "ChangeDataResponse": {
       "fields": {
        "path": {
         "type": "string",
         "id": 1
        },
        "from": {
         "type": "string",
         "id": 2
        },
        "to": {
         "type": "string",
         "id": 3
        },
        "hasRefused": {
         "type": "bool",
         "id": 4
        }
       }
      },
      "Stacks": {
       "methods": {
        "Take": {
         "requestType": "TakeStacksRequest",
         "responseType": "TakeStacksResponse"
        },
        "Exits": {
         "requestType": "ExitsRequest",
         "responseType": "ExitsResponse"
        },
        "Offer": {
         "requestType": "OfferStackRequest",
         "responseType": "OfferStackResponse"
        }
       }
      },
      "TakeStacksRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "target": {
         "type": "string",
         "id": 2
        }
       }
      },
      "TakeStacksResponse": {
       "fields": {
        "stacks": {
         "rule": "repeated",
         "type": "ProcessStack",
         "id": 1
        },
        "processes": {
         "type": "uint32",
         "id": 2
        }
       }
      },
      "ExitsRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "target": {
         "type": "string",
         "id": 2
        },
        "orOld": {
         "type": "bool",
         "id": 10
        }
       }
      },
      "ExitsResponse": {
       "fields": {
        "instance": {
         "type": "string",
         "id": 1
        },
        "exits": {
         "rule": "repeated",
         "type": "KeptExit",
         "id": 2
        },
        "missing": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        },
        "oldSinceMs": {
         "type": "uint64",
         "id": 10
        }
       }
      },
      "OfferStackRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "instance": {
         "type": "string",
         "id": 2
        },
        "host": {
         "type": "string",
         "id": 3
        },
        "pid": {
         "type": "uint32",
         "id": 4
        },
        "blockedMs": {
         "type": "uint64",
         "id": 5
        },
        "id": {
         "type": "string",
         "id": 6
        },
        "frames": {
         "rule": "repeated",
         "type": "StackFrame",
         "id": 7
        },
        "error": {
         "type": "string",
         "id": 8
        }
       }
      },
      "OfferStackResponse": {
       "fields": {
        "id": {
         "type": "string",
         "id": 1
        }
       }
      },
      "Operations": {
       "methods": {
        "List": {
         "requestType": "ListProcessesRequest",
         "responseType": "ProcessList"
        },
        "Run": {
         "requestType": "RunCommandRequest",
         "responseType": "CommandUpdate",
         "responseStream": true
        },
        "Commands": {
         "requestType": "CommandsRequest",
         "responseType": "CommandsResponse"
        },
        "Cancel": {
         "requestType": "CancelCommandRequest",
         "responseType": "CommandView"
        },
        "SetStopped": {
         "requestType": "SetStoppedRequest",
         "responseType": "SetStoppedResponse"
        },
        "Stopping": {
         "requestType": "StoppingRequest",
         "responseType": "StoppingResponse"
        },
        "Discover": {
         "requestType": "DiscoverRequest",
         "responseType": "ProcessesResponse"
        },
        "Automation": {
         "requestType": "AutomationRequest",
         "responseType": "AutomationView"
        },
        "SetPaused": {
         "requestType": "SetPausedRequest",
         "responseType": "AutomationView"
        }
       }
      },
      "ListProcessesRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "target": {
         "type": "string",
         "id": 2
        },
        "orOld": {
         "type": "bool",
         "id": 3
        },
        "sessionsOnly": {
         "type": "bool",
         "id": 4
        },
        "withAgentUsage": {
         "type": "bool",
         "id": 5
        },
        "withReaders": {
         "type": "bool",
         "id": 6
        },
        "withoutSession": {
         "type": "bool",
         "id": 7
        }
       }
      },
      "ProcessList": {
       "fields": {
        "processes": {
         "rule": "repeated",
         "type": "ProcessEntry",
         "id": 1
        },
        "unreachableMembers": {
         "rule": "repeated",
         "type": "string",
         "id": 2
        },
        "membersWithoutUsage": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        },
        "roles": {
         "rule": "repeated",
         "type": "RoleSummary",
         "id": 4
        },
        "oldSinceMs": {
         "type": "uint64",
         "id": 10
        }
       }
      },
      "RoleSummary": {
       "oneofs": {
        "_wanted": {
         "oneof": [
          "wanted"
         ]
        }
       },
       "fields": {
        "role": {
         "type": "string",
         "id": 1
        },
        "wanted": {
         "type": "uint32",
         "id": 2,
         "options": {
          "proto3_optional": true
         }
        },
        "slots": {
         "type": "uint32",
         "id": 3
        },
        "deployed": {
         "type": "bool",
         "id": 4
        },
        "job": {
         "type": "bool",
         "id": 5
        }
       }
      },
      "ProcessEntry": {
       "fields": {
        "role": {
         "type": "string",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "session": {
         "type": "InstanceView",
         "id": 3
        },
        "life": {
         "type": "ProcessView",
         "id": 4
        },
        "placement": {
         "type": "PlacementView",
         "id": 5
        },
        "usage": {
         "type": "ProcessUsage",
         "id": 6
        },
        "fenced": {
         "type": "InstanceView",
         "id": 7
        },
        "health": {
         "type": "ProcessHealth",
         "id": 8
        },
        "status": {
         "type": "ProcessStatus",
         "id": 9
        }
       }
      },
      "ProcessStatus": {
       "fields": {
        "level": {
         "type": "string",
         "id": 1
        },
        "condition": {
         "type": "string",
         "id": 2
        },
        "reason": {
         "type": "string",
         "id": 3
        },
        "warnings": {
         "rule": "repeated",
         "type": "string",
         "id": 4
        }
       }
      },
      "ProcessHealth": {
       "fields": {
        "state": {
         "type": "string",
         "id": 1
        },
        "reason": {
         "type": "string",
         "id": 2
        },
        "sinceMs": {
         "type": "uint64",
         "id": 3
        },
        "cause": {
         "type": "string",
         "id": 4
        },
        "wantedProgram": {
         "type": "bool",
         "id": 5
        }
       }
      },
      "ProcessesResponse": {
       "fields": {
        "processes": {
         "rule": "repeated",
         "type": "ProcessView",
         "id": 1
        },
        "unreachableMembers": {
         "rule": "repeated",
         "type": "string",
         "id": 2
        }
       }
      },
      "ProcessView": {
       "oneofs": {
        "_weight": {
         "oneof": [
          "weight"
         ]
        }
       },
       "fields": {
        "role": {
         "type": "string",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "state": {
         "type": "LifeState",
         "id": 3
        },
        "away": {
         "type": "bool",
         "id": 4
        },
        "load": {
         "type": "uint32",
         "id": 5
        },
        "slot": {
         "type": "uint32",
         "id": 6
        },
        "epoch": {
         "type": "uint64",
         "id": 7
        },
        "reason": {
         "type": "string",
         "id": 8
        },
        "stoppedBy": {
         "type": "string",
         "id": 9
        },
        "stoppedMs": {
         "type": "uint64",
         "id": 10
        },
        "host": {
         "type": "string",
         "id": 11
        },
        "pid": {
         "type": "uint32",
         "id": 12
        },
        "startedMs": {
         "type": "uint64",
         "id": 13
        },
        "labels": {
         "keyType": "string",
         "type": "string",
         "id": 14
        },
        "addresses": {
         "keyType": "string",
         "type": "string",
         "id": 15
        },
        "metadata": {
         "keyType": "string",
         "type": "string",
         "id": 16
        },
        "weight": {
         "type": "uint32",
         "id": 17,
         "options": {
          "proto3_optional": true
         }
        },
        "unknown": {
         "type": "bool",
         "id": 18
        },
        "awaitedKeepers": {
         "rule": "repeated",
         "type": "string",
         "id": 19
        }
       }
      },
      "RunCommandRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "id": {
         "type": "string",
         "id": 2
        },
        "target": {
         "type": "string",
         "id": 3
        },
        "name": {
         "type": "string",
         "id": 4
        },
        "argsJson": {
         "type": "string",
         "id": 5
        },
        "atOnce": {
         "type": "uint32",
         "id": 6
        },
        "timeoutMs": {
         "type": "uint32",
         "id": 7
        },
        "author": {
         "type": "string",
         "id": 8
        },
        "attempt": {
         "type": "string",
         "id": 9
        }
       }
      },
      "CommandUpdate": {
       "fields": {
        "command": {
         "type": "CommandView",
         "id": 1
        },
        "answers": {
         "rule": "repeated",
         "type": "CommandAnswer",
         "id": 2
        },
        "ended": {
         "type": "bool",
         "id": 3
        }
       }
      },
      "CommandView": {
       "fields": {
        "id": {
         "type": "string",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "target": {
         "type": "string",
         "id": 3
        },
        "argsJson": {
         "type": "string",
         "id": 4
        },
        "author": {
         "type": "string",
         "id": 5
        },
        "startedMs": {
         "type": "uint64",
         "id": 6
        },
        "endedMs": {
         "type": "uint64",
         "id": 7
        },
        "targets": {
         "type": "uint32",
         "id": 8
        },
        "done": {
         "type": "uint32",
         "id": 9
        },
        "failed": {
         "type": "uint32",
         "id": 10
        },
        "refused": {
         "type": "uint32",
         "id": 11
        },
        "unknown": {
         "type": "uint32",
         "id": 12
        },
        "cancelled": {
         "type": "bool",
         "id": 13
        }
       }
      },
      "CommandAnswer": {
       "fields": {
        "instance": {
         "type": "string",
         "id": 1
        },
        "state": {
         "type": "string",
         "id": 2
        },
        "reason": {
         "type": "string",
         "id": 3
        },
        "resultJson": {
         "type": "string",
         "id": 4
        },
        "progress": {
         "type": "uint32",
         "id": 5
        }
       }
      },
      "CommandsRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "limit": {
         "type": "uint32",
         "id": 2
        },
        "target": {
         "type": "string",
         "id": 3
        }
       }
      },
      "CommandsResponse": {
       "fields": {
        "commands": {
         "rule": "repeated",
         "type": "CommandView",
         "id": 1
        },
        "served": {
         "rule": "repeated",
         "type": "ServedCommand",
         "id": 2
        },
        "unreachableMembers": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        }
       }
      },
      "ServedCommand": {
       "fields": {
        "role": {
         "type": "string",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "description": {
         "type": "string",
         "id": 3
        },
        "schemaJson": {
         "type": "string",
         "id": 4
        },
        "processes": {
         "type": "uint32",
         "id": 5
        }
       }
      },
      "CancelCommandRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "id": {
         "type": "string",
         "id": 2
        },
        "author": {
         "type": "string",
         "id": 3
        }
       }
      },
      "SetStoppedRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "target": {
         "type": "string",
         "id": 2
        },
        "stopped": {
         "type": "bool",
         "id": 3
        },
        "atOnce": {
         "type": "bool",
         "id": 4
        },
        "author": {
         "type": "string",
         "id": 5
        },
        "reason": {
         "type": "string",
         "id": 6
        },
        "dryRun": {
         "type": "bool",
         "id": 7
        }
       }
      },
      "SetStoppedResponse": {
       "fields": {
        "processes": {
         "rule": "repeated",
         "type": "string",
         "id": 1
        },
        "revision": {
         "type": "uint64",
         "id": 2
        }
       }
      },
      "StoppingRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "processes": {
         "rule": "repeated",
         "type": "string",
         "id": 2
        },
        "revision": {
         "type": "uint64",
         "id": 3
        }
       }
      },
      "StoppingResponse": {
       "fields": {
        "processes": {
         "rule": "repeated",
         "type": "StoppingProcess",
         "id": 1
        }
       }
      },
      "StoppingProcess": {
       "fields": {
        "role": {
         "type": "string",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "state": {
         "type": "string",
         "id": 3
        },
        "reason": {
         "type": "string",
         "id": 4
        }
       }
      },
      "DiscoverRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "role": {
         "type": "string",
         "id": 2
        },
        "key": {
         "type": "string",
         "id": 3
        },
        "count": {
         "type": "uint32",
         "id": 4
        },
        "strategy": {
         "type": "string",
         "id": 5
        },
        "near": {
         "keyType": "string",
         "type": "string",
         "id": 6
        },
        "except": {
         "keyType": "string",
         "type": "string",
         "id": 7
        }
       }
      },
      "AutomationRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "orOld": {
         "type": "bool",
         "id": 10
        }
       }
      },
      "SetPausedRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "paused": {
         "type": "bool",
         "id": 2
        },
        "author": {
         "type": "string",
         "id": 3
        },
        "reason": {
         "type": "string",
         "id": 4
        }
       }
      },
      "AutomationView": {
       "fields": {
        "pausedBy": {
         "type": "string",
         "id": 1
        },
        "pausedMs": {
         "type": "uint64",
         "id": 2
        },
        "reason": {
         "type": "string",
         "id": 3
        },
        "troubles": {
         "rule": "repeated",
         "type": "HandlerTrouble",
         "id": 4
        }
       }
      },
      "HandlerTrouble": {
       "fields": {
        "role": {
         "type": "string",
         "id": 1
        },
        "event": {
         "type": "string",
         "id": 2
        },
        "reason": {
         "type": "string",
         "id": 3
        },
        "failures": {
         "type": "uint32",
         "id": 4
        },
        "nextMs": {
         "type": "uint64",
         "id": 5
        }
       }
      },
      "Telemetry": {
       "methods": {
        "Usage": {
         "requestType": "UsageRequest",
         "responseType": "UsageResponse"
        },
        "Series": {
         "requestType": "SeriesRequest",
         "responseType": "SeriesResponse"
        },
        "Revisions": {
         "requestType": "RevisionsRequest",
         "responseType": "RevisionsResponse"
        },
        "Profile": {
         "requestType": "ProfileRequest",
         "responseType": "ProfileResponse",
         "responseStream": true
        },
        "KeptProfiles": {
         "requestType": "KeptProfilesRequest",
         "responseType": "KeptProfilesResponse"
        },
        "KeptProfile": {
         "requestType": "KeptProfileRequest",
         "responseType": "KeptProfileResponse"
        },
        "MergeProfiles": {
         "requestType": "MergeProfilesRequest",
         "responseType": "MergeProfilesResponse"
        },
        "SetProfiling": {
         "requestType": "SetProfilingRequest",
         "responseType": "SetProfilingResponse"
        }
       }
      },
      "UsageRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "target": {
         "type": "string",
         "id": 2
        }
       }
      },
      "UsageResponse": {
       "fields": {
        "processes": {
         "rule": "repeated",
         "type": "ProcessUsage",
         "id": 1
        },
        "unreachableMembers": {
         "rule": "repeated",
         "type": "string",
         "id": 2
        },
        "profilingOff": {
         "type": "ProfilingOff",
         "id": 3
        }
       }
      },
      "ProfilingOff": {
       "fields": {
        "author": {
         "type": "string",
         "id": 1
        },
        "reason": {
         "type": "string",
         "id": 2
        },
        "wallMs": {
         "type": "uint64",
         "id": 3
        }
       }
      },
      "SeriesRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "instance": {
         "type": "string",
         "id": 2
        }
       }
      },
      "SeriesResponse": {
       "fields": {
        "points": {
         "rule": "repeated",
         "type": "SeriesPoint",
         "id": 1
        },
        "metric": {
         "type": "string",
         "id": 2
        },
        "unreachableMembers": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        },
        "losses": {
         "rule": "repeated",
         "type": "SeriesLoss",
         "id": 4
        },
        "startsMs": {
         "rule": "repeated",
         "type": "uint64",
         "id": 5
        },
        "configs": {
         "rule": "repeated",
         "type": "SeriesConfig",
         "id": 6
        },
        "configsMs": {
         "type": "uint64",
         "id": 7
        },
        "lagMeasured": {
         "type": "bool",
         "id": 8
        }
       }
      },
      "SeriesLoss": {
       "fields": {
        "member": {
         "type": "string",
         "id": 1
        },
        "fromMs": {
         "type": "uint64",
         "id": 2
        },
        "untilMs": {
         "type": "uint64",
         "id": 3
        },
        "cause": {
         "type": "string",
         "id": 4
        }
       }
      },
      "SeriesConfig": {
       "fields": {
        "name": {
         "type": "string",
         "id": 1
        },
        "revision": {
         "type": "uint64",
         "id": 2
        },
        "wantedRevision": {
         "type": "uint64",
         "id": 3
        },
        "state": {
         "type": "string",
         "id": 4
        },
        "reason": {
         "type": "string",
         "id": 5
        }
       }
      },
      "SeriesPoint": {
       "fields": {
        "wallMs": {
         "type": "uint64",
         "id": 1
        },
        "cpu": {
         "type": "uint32",
         "id": 2
        },
        "rssBytes": {
         "type": "uint64",
         "id": 3
        },
        "lagUs": {
         "type": "uint32",
         "id": 4
        },
        "metric": {
         "type": "double",
         "id": 5
        },
        "stallUs": {
         "type": "uint32",
         "id": 6
        },
        "first": {
         "type": "bool",
         "id": 7
        },
        "noMetric": {
         "type": "bool",
         "id": 8
        },
        "heapBytes": {
         "type": "uint64",
         "id": 9
        },
        "gcPauseUs": {
         "type": "uint32",
         "id": 10
        },
        "goroutines": {
         "type": "uint32",
         "id": 11
        },
        "mutexWait": {
         "type": "uint32",
         "id": 12
        }
       }
      },
      "ProcessUsage": {
       "fields": {
        "role": {
         "type": "string",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        },
        "version": {
         "type": "string",
         "id": 3
        },
        "cpu": {
         "type": "uint32",
         "id": 4
        },
        "rssBytes": {
         "type": "uint64",
         "id": 5
        },
        "lagUs": {
         "type": "uint32",
         "id": 6
        },
        "ageMs": {
         "type": "uint32",
         "id": 7
        },
        "metricsJson": {
         "type": "string",
         "id": 8
        },
        "slow": {
         "type": "bool",
         "id": 9
        },
        "stallUs": {
         "type": "uint32",
         "id": 10
        },
        "heapBytes": {
         "type": "uint64",
         "id": 11
        },
        "gcPauseUs": {
         "type": "uint32",
         "id": 12
        },
        "goroutines": {
         "type": "uint32",
         "id": 13
        },
        "mutexWait": {
         "type": "uint32",
         "id": 14
        }
       }
      },
      "RevisionsRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "name": {
         "type": "string",
         "id": 2
        }
       }
      },
      "RevisionsResponse": {
       "fields": {
        "revisions": {
         "rule": "repeated",
         "type": "RevisionUsage",
         "id": 1
        },
        "versions": {
         "rule": "repeated",
         "type": "RevisionUsage",
         "id": 2
        },
        "unreachableMembers": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        }
       }
      },
      "RevisionUsage": {
       "fields": {
        "revision": {
         "type": "uint64",
         "id": 1
        },
        "version": {
         "type": "string",
         "id": 2
        },
        "processes": {
         "type": "uint32",
         "id": 3
        },
        "samples": {
         "type": "uint32",
         "id": 4
        },
        "cpu": {
         "type": "uint32",
         "id": 5
        },
        "rssBytes": {
         "type": "uint64",
         "id": 6
        },
        "lagUs": {
         "type": "uint32",
         "id": 7
        },
        "metricsJson": {
         "type": "string",
         "id": 8
        },
        "histograms": {
         "rule": "repeated",
         "type": "string",
         "id": 9
        },
        "stallUs": {
         "type": "uint32",
         "id": 10
        },
        "rssGrowthBytes": {
         "type": "double",
         "id": 11
        }
       }
      },
      "ProfileRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "target": {
         "type": "string",
         "id": 2
        },
        "seconds": {
         "type": "uint32",
         "id": 3
        },
        "beforeRevision": {
         "type": "uint64",
         "id": 4
        },
        "heap": {
         "type": "bool",
         "id": 5
        },
        "allowLongPause": {
         "type": "bool",
         "id": 6
        },
        "kind": {
         "type": "ProfileKind",
         "id": 7
        },
        "withPprof": {
         "type": "bool",
         "id": 8
        }
       }
      },
      "ProfileResponse": {
       "fields": {
        "profiles": {
         "rule": "repeated",
         "type": "ProcessProfile",
         "id": 1
        },
        "processes": {
         "type": "uint32",
         "id": 2
        },
        "before": {
         "rule": "repeated",
         "type": "ProcessProfile",
         "id": 3
        },
        "unreachableMembers": {
         "rule": "repeated",
         "type": "string",
         "id": 4
        }
       }
      },
      "ProcessProfile": {
       "fields": {
        "instance": {
         "type": "string",
         "id": 1
        },
        "profile": {
         "type": "bytes",
         "id": 2
        },
        "error": {
         "type": "string",
         "id": 3
        },
        "id": {
         "type": "string",
         "id": 4
        },
        "longPause": {
         "type": "bool",
         "id": 5
        },
        "pprof": {
         "type": "bytes",
         "id": 6
        },
        "version": {
         "type": "string",
         "id": 7
        }
       }
      },
      "KeptProfilesRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "target": {
         "type": "string",
         "id": 2
        },
        "allKinds": {
         "type": "bool",
         "id": 3
        },
        "kind": {
         "type": "ProfileKind",
         "id": 4
        },
        "sinceMs": {
         "type": "uint64",
         "id": 5
        },
        "untilMs": {
         "type": "uint64",
         "id": 6
        }
       }
      },
      "KeptProfilesResponse": {
       "fields": {
        "profiles": {
         "rule": "repeated",
         "type": "KeptProfileView",
         "id": 1
        },
        "offBy": {
         "type": "string",
         "id": 2
        },
        "unreachableMembers": {
         "rule": "repeated",
         "type": "string",
         "id": 3
        },
        "more": {
         "type": "bool",
         "id": 4
        }
       }
      },
      "KeptProfileView": {
       "fields": {
        "id": {
         "type": "string",
         "id": 1
        },
        "instance": {
         "type": "string",
         "id": 2
        },
        "wallMs": {
         "type": "uint64",
         "id": 3
        },
        "revision": {
         "type": "uint64",
         "id": 4
        },
        "kind": {
         "type": "string",
         "id": 5
        },
        "purpose": {
         "type": "string",
         "id": 6
        },
        "problem": {
         "type": "string",
         "id": 7
        },
        "version": {
         "type": "string",
         "id": 8
        },
        "amount": {
         "type": "double",
         "id": 9
        }
       }
      },
      "KeptProfileRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "id": {
         "type": "string",
         "id": 2
        },
        "beforeRevision": {
         "type": "uint64",
         "id": 3
        },
        "withPprof": {
         "type": "bool",
         "id": 4
        },
        "compare": {
         "type": "bool",
         "id": 5
        }
       }
      },
      "KeptProfileResponse": {
       "fields": {
        "info": {
         "type": "KeptProfileView",
         "id": 1
        },
        "profile": {
         "type": "bytes",
         "id": 2
        },
        "before": {
         "rule": "repeated",
         "type": "ProcessProfile",
         "id": 3
        },
        "unreachableMembers": {
         "rule": "repeated",
         "type": "string",
         "id": 4
        },
        "pprof": {
         "type": "bytes",
         "id": 5
        }
       }
      },
      "MergeProfilesRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "target": {
         "type": "string",
         "id": 2
        },
        "kind": {
         "type": "ProfileKind",
         "id": 3
        },
        "sinceMs": {
         "type": "uint64",
         "id": 4
        },
        "untilMs": {
         "type": "uint64",
         "id": 5
        },
        "beforeRevision": {
         "type": "uint64",
         "id": 6
        },
        "withPprof": {
         "type": "bool",
         "id": 7
        }
       }
      },
      "MergeProfilesResponse": {
       "fields": {
        "profile": {
         "type": "bytes",
         "id": 1
        },
        "before": {
         "rule": "repeated",
         "type": "ProcessProfile",
         "id": 2
        },
        "pprof": {
         "type": "bytes",
         "id": 3
        },
        "merged": {
         "rule": "repeated",
         "type": "KeptProfileView",
         "id": 4
        },
        "kept": {
         "type": "uint32",
         "id": 5
        },
        "processes": {
         "type": "uint32",
         "id": 6
        },
        "ofOtherLanguage": {
         "type": "uint32",
         "id": 7
        },
        "unreadable": {
         "type": "uint32",
         "id": 8
        },
        "unreachableMembers": {
         "rule": "repeated",
         "type": "string",
         "id": 9
        }
       }
      },
      "SetProfilingRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        },
        "off": {
         "type": "bool",
         "id": 2
        },
        "author": {
         "type": "string",
         "id": 3
        },
        "reason": {
         "type": "string",
         "id": 4
        }
       }
      },
      "SetProfilingResponse": {
       "fields": {
        "revision": {
         "type": "uint64",
         "id": 1
        }
       }
      },
      "Problems": {
       "methods": {
        "List": {
         "requestType": "ProblemsRequest",
         "responseType": "ProblemList"
        }
       }
      },
      "ProblemsRequest": {
       "fields": {
        "namespace": {
         "type": "string",
         "id": 1
        }
       }
      },
      "ProblemList": {
       "fields": {
        "problems": {
         "rule": "repeated",
         "type": "ProblemView",
         "id": 1
        },
        "readsAll": {
         "type": "bool",
         "id": 2
        },
        "undone": {
         "rule": "repeated",
         "type": "uint64",
         "id": 3
        },
        "undoDenied": {
         "rule": "repeated",
         "type": "uint64",
         "id": 4
        }
       }
      },
      "ProblemView": {
       "fields": {
        "kind": {
         "type": "string",
         "id": 1
        },
        "subject": {
         "type": "string",
         "id": 2
        },
        "role": {
         "type": "string",
         "id": 3
        },
        "sinceMs": {
         "type": "uint64",
         "id": 4
        },
        "reason": {
         "type": "string",
         "id": 5
        },
        "processes": {
         "rule": "repeated",
         "type": "string",
         "id": 6
        },
        "count": {
         "type": "uint32",
         "id": 7
        },
        "suspects": {
         "rule": "repeated",
         "type": "ProblemSuspect",
         "id": 8
        },
        "undo": {
         "type": "string",
         "id": 9
        },
        "title": {
         "type": "string",
         "id": 10
        },
        "detail": {
         "type": "string",
         "id": 11
        },
        "advice": {
         "type": "string",
         "id": 12
        },
        "command": {
         "rule": "repeated",
         "type": "string",
         "id": 13
        },
        "config": {
         "type": "ProblemConfig",
         "id": 14
        },
        "keeper": {
         "type": "ProblemKeeper",
         "id": 15
        },
        "wanted": {
         "type": "uint32",
         "id": 16
        },
        "rollout": {
         "type": "uint64",
         "id": 17
        },
        "lagMs": {
         "type": "double",
         "id": 18
        },
        "stallMs": {
         "type": "double",
         "id": 19
        },
        "errors": {
         "type": "double",
         "id": 20
        },
        "profile": {
         "type": "ProblemProfile",
         "id": 21
        },
        "cause": {
         "type": "ProcessCause",
         "id": 22
        },
        "reasonOf": {
         "type": "string",
         "id": 23
        },
        "withoutAgent": {
         "type": "bool",
         "id": 24
        }
       }
      },
      "ProblemProfile": {
       "fields": {
        "state": {
         "type": "string",
         "id": 1
        },
        "kind": {
         "type": "string",
         "id": 2
        },
        "id": {
         "type": "string",
         "id": 3
        },
        "instance": {
         "type": "string",
         "id": 4
        },
        "beforeRevision": {
         "type": "uint64",
         "id": 5
        },
        "reason": {
         "type": "string",
         "id": 6
        },
        "others": {
         "rule": "repeated",
         "type": "OtherProfile",
         "id": 7
        }
       }
      },
      "OtherProfile": {
       "fields": {
        "kind": {
         "type": "string",
         "id": 1
        },
        "id": {
         "type": "string",
         "id": 2
        }
       }
      },
      "ProblemSuspect": {
       "fields": {
        "revision": {
         "type": "uint64",
         "id": 1
        },
        "wallMs": {
         "type": "uint64",
         "id": 2
        },
        "action": {
         "type": "string",
         "id": 3
        },
        "author": {
         "type": "string",
         "id": 4
        },
        "reason": {
         "type": "string",
         "id": 5
        },
        "name": {
         "type": "string",
         "id": 6
        },
        "others": {
         "type": "uint32",
         "id": 7
        },
        "reachedMs": {
         "type": "uint64",
         "id": 8
        }
       }
      },
      "ProblemConfig": {
       "fields": {
        "wanted": {
         "type": "uint64",
         "id": 1
        },
        "runs": {
         "type": "uint64",
         "id": 2
        },
        "of": {
         "type": "uint32",
         "id": 3
        }
       }
      },
      "ProblemKeeper": {
       "fields": {
        "peer": {
         "type": "string",
         "id": 1
        },
        "spare": {
         "type": "sint32",
         "id": 2
        }
       }
      },
      "ZooKeeper": {
       "methods": {
        "Import": {
         "requestType": "ImportNodesRequest",
         "responseType": "ImportNodesResponse"
        },
        "Inspect": {
         "requestType": "InspectTreeRequest",
         "responseType": "InspectTreeResponse"
        },
        "ListNodes": {
         "requestType": "ListNodesRequest",
         "responseType": "ListNodesResponse"
        },
        "CloseSubtree": {
         "requestType": "CloseSubtreeRequest",
         "responseType": "TreeMove"
        },
        "OpenSubtree": {
         "requestType": "OpenSubtreeRequest",
         "responseType": "OpenSubtreeResponse"
        }
       }
      },
      "InspectTreeRequest": {
       "fields": {
        "root": {
         "type": "string",
         "id": 1
        },
        "sourceSession": {
         "type": "int64",
         "id": 2
        },
        "withPorts": {
         "type": "bool",
         "id": 3
        }
       }
      },
      "InspectTreeResponse": {
       "fields": {
        "moves": {
         "rule": "repeated",
         "type": "TreeMove",
         "id": 1
        },
        "ephemerals": {
         "rule": "repeated",
         "type": "string",
         "id": 2
        },
        "zxid": {
         "type": "uint64",
         "id": 3
        },
        "nodeBytesMax": {
         "type": "uint32",
         "id": 4
        },
        "hasPort": {
         "type": "bool",
         "id": 5
        },
        "movesDigest": {
         "type": "string",
         "id": 6
        },
        "ports": {
         "rule": "repeated",
         "type": "MemberPort",
         "id": 7
        },
        "unreachable": {
         "rule": "repeated",
         "type": "string",
         "id": 8
        },
        "freeBytes": {
         "type": "uint64",
         "id": 9
        }
       }
      },
      "MemberPort": {
       "fields": {
        "member": {
         "type": "string",
         "id": 1
        },
        "requestBytesMax": {
         "type": "uint32",
         "id": 2
        },
        "timeoutMsMin": {
         "type": "uint32",
         "id": 3
        },
        "timeoutMsMax": {
         "type": "uint32",
         "id": 4
        }
       }
      },
      "TreeMove": {
       "fields": {
        "root": {
         "type": "string",
         "id": 1
        },
        "hasMoved": {
         "type": "bool",
         "id": 2
        },
        "closedFor": {
         "type": "string",
         "id": 3
        },
        "excluded": {
         "rule": "repeated",
         "type": "string",
         "id": 4
        },
        "partial": {
         "type": "bool",
         "id": 5
        },
        "sourceZxid": {
         "type": "uint64",
         "id": 6
        },
        "leftOut": {
         "rule": "repeated",
         "type": "string",
         "id": 7
        },
        "source": {
         "type": "string",
         "id": 8
        },
        "prefix": {
         "type": "string",
         "id": 9
        }
       }
      },
      "ListNodesRequest": {
       "fields": {
        "root": {
         "type": "string",
         "id": 1
        },
        "after": {
         "type": "string",
         "id": 2
        }
       }
      },
      "ListNodesResponse": {
       "fields": {
        "nodes": {
         "rule": "repeated",
         "type": "ListedNode",
         "id": 1
        }
       }
      },
      "ListedNode": {
       "fields": {
        "path": {
         "type": "string",
         "id": 1
        },
        "origin": {
         "type": "string",
         "id": 2
        },
        "ephemeral": {
         "type": "bool",
         "id": 3
        },
        "czxid": {
         "type": "uint64",
         "id": 4
        },
        "mzxid": {
         "type": "uint64",
         "id": 5
        },
        "pzxid": {
         "type": "uint64",
         "id": 6
        },
        "ctime": {
         "type": "uint64",
         "id": 7
        },
        "aversion": {
         "type": "int32",
         "id": 8
        },
        "creates": {
         "type": "uint32",
         "id": 9
        }
       }
      },
      "CloseSubtreeRequest": {
       "fields": {
        "root": {
         "type": "string",
         "id": 1
        },
        "run": {
         "type": "string",
         "id": 2
        },
        "purpose": {
         "type": "string",
         "id": 3
        },
        "source": {
         "type": "string",
         "id": 4
        },
        "excluded": {
         "rule": "repeated",
         "type": "string",
         "id": 5
        },
        "author": {
         "type": "string",
         "id": 6
        },
        "movesDigest": {
         "type": "string",
         "id": 7
        }
       }
      },
      "OpenSubtreeRequest": {
       "fields": {
        "root": {
         "type": "string",
         "id": 1
        },
        "run": {
         "type": "string",
         "id": 2
        },
        "aborted": {
         "type": "bool",
         "id": 3
        },
        "nodes": {
         "type": "uint32",
         "id": 4
        },
        "discarded": {
         "type": "uint32",
         "id": 5
        },
        "sourceZxid": {
         "type": "uint64",
         "id": 6
        },
        "prefix": {
         "type": "string",
         "id": 7
        }
       }
      },
      "OpenSubtreeResponse": {
       "fields": {
        "zxid": {
         "type": "uint64",
         "id": 1
        },
        "stillClosed": {
         "type": "bool",
         "id": 2
        }
       }
      },
      "ImportNodesRequest": {
       "fields": {
        "root": {
         "type": "string",
         "id": 1
        },
        "zxid": {
         "type": "uint64",
         "id": 2
        },
        "nodes": {
         "rule": "repeated",
         "type": "ImportedNode",
         "id": 3
        },
        "run": {
         "type": "string",
         "id": 4
        },
        "step": {
         "type": "uint32",
         "id": 5
        },
        "deletes": {
         "rule": "repeated",
         "type": "string",
         "id": 6
        }
       }
      },
      "ImportNodesResponse": {
       "fields": {
        "zxid": {
         "type": "uint64",
         "id": 1
        }
       }
      },
      "ImportedNode": {
       "fields": {
        "path": {
         "type": "string",
         "id": 1
        },
        "data": {
         "type": "bytes",
         "id": 2
        },
        "nullData": {
         "type": "bool",
         "id": 3
        },
        "acl": {
         "rule": "repeated",
         "type": "NodeAclEntry",
         "id": 4
        },
        "czxid": {
         "type": "uint64",
         "id": 5
        },
        "mzxid": {
         "type": "uint64",
         "id": 6
        },
        "pzxid": {
         "type": "uint64",
         "id": 7
        },
        "ctime": {
         "type": "uint64",
         "id": 8
        },
        "mtime": {
         "type": "uint64",
         "id": 9
        },
        "version": {
         "type": "int32",
         "id": 10
        },
        "aversion": {
         "type": "int32",
         "id": 11
        },
        "creates": {
         "type": "uint32",
         "id": 12
        },
        "appends": {
         "type": "bool",
         "id": 13
        }
       }
      },
      "NodeAclEntry": {
       "fields": {
        "permissions": {
         "type": "int32",
         "id": 1
        },
        "scheme": {
         "type": "string",
         "id": 2
        },
        "id": {
         "type": "string",
         "id": 3
        }
       }
      }
     }
    }
   }
  },
  "grpc": {
   "nested": {
    "health": {
     "nested": {
      "v1": {
       "options": {
        "go_package": "google.golang.org/grpc/health/grpc_health_v1"
       },
       "nested": {
        "HealthCheckRequest": {
         "fields": {
          "service": {
           "type": "string",
           "id": 1
          }
         }
        },
        "HealthCheckResponse": {
         "fields": {
          "status": {
           "type": "ServingStatus",
           "id": 1
          }
         },
         "nested": {
          "ServingStatus": {
           "values": {
            "UNKNOWN": 0,
            "SERVING": 1,
            "NOT_SERVING": 2,
            "SERVICE_UNKNOWN": 3
           }
          }
         }
        },
        "Health": {
         "methods": {
          "Check": {
           "requestType": "HealthCheckRequest",
           "responseType": "HealthCheckResponse"
          },
          "Watch": {
           "requestType": "HealthCheckRequest",
           "responseType": "HealthCheckResponse",
           "responseStream": true
          }
         }
        }
       }
      }
     }
    }
   }
  }
 }
}

/** The breaks since the newest release that the changelog announces, or of names that no manual shows. Each pattern matches lines of the check. */
export const acceptedBreaks: readonly RegExp[] = [
  /Previously present RPC "(?:Instances|Processes|PrepareImport)"/,
  /Previously present message "(?:InstancesRe(?:quest|sponse)|ProcessesRequest|PrepareImportRe(?:quest|sponse))"/,
  /Previously present field "\d+" with name "(?:is_way_back|last_run|is_last_start)" on message "ConfigChange"/,
  /Previously present field "\d+" with name "(?:nanoseconds|doubts)" on message "(?:KeyReport|ConfigType)"/,
  /Previously present enum value "4" on enum "TypeKind"/,
  /\boptions\.ProcessValues: removed/,
  /FedConfig\.(?:isWayBack|isLastStart): removed/,
  /ProgramLink\.holdsSecrets: removed/,
  /FeedContext\.isNewest: removed/,
]

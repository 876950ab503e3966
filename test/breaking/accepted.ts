/** The breaks since the newest release that the changelog announces. Each pattern matches lines of the check. */
export const acceptedBreaks: readonly RegExp[] = [
  /Previously present RPC "(?:Instances|Processes|PrepareImport)"/,
  /Previously present message "(?:InstancesRe(?:quest|sponse)|ProcessesRequest|PrepareImportRe(?:quest|sponse))"/,
]

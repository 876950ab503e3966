export const diffLimits = {
  // diffs
  diffConfigBytesMax: 1024 * 1024, // the diff of one config in a plan, a publish, a history or the console
  /** With less room than this, a config is not compared. */
  diffConfigBytesMin: 4 * 1024,
  /** Half of the 4 MiB that a gRPC client accepts by default. The changed `paths` of a response count too. */
  diffResponseBytesMax: 2 * 1024 * 1024, // all diffs of a publish or a history
  diffPlanBytesMax: 32 * 1024 * 1024, // all diffs of a plan
  diffWholeBytesMax: 64 * 1024 * 1024, // the diff of `keeper diff` or `keeper pending ID`
  diffContextLines: 3, // unchanged lines around a change of a text
  diffContextItems: 1, // unchanged items around a change of a list
  diffContextItemChars: 120, // one such item
  /** An added or removed object or list up to this size is one value. A larger one is shown member by member. */
  diffInlineChars: 60,
  /** Old and new lines, from the first change to the last, up to which unique lines guide the search. */
  diffIndexedLinesMax: 400_000,
  /** The first search for a shortest diff covers the whole text, and gives up after this number of edits. */
  diffQuickEditsMax: 64,
  /** Later searches cover this number of lines of each side at a time. */
  diffWindowLines: 512,
  /** The steps that those searches may take for one value or file. A search with N edits takes N² steps. */
  diffSearchStepsMax: 4_000_000,
  /** Removed items times added items of one place in a list, up to which similar items are paired. */
  diffPairsMax: 400,
  /** GitHub takes 65,536 characters. The rest is for the lines that a CI job adds. */
  planCommentChars: 64_000, // the output of `keeper plan --output markdown`
} as const

/** The part of `limits` for config files, `keeper exec` and imports. */
export const fileLimits = {
  // names
  nameBytesMax: 512, // name of a config
  segmentBytesMax: 128, // one part of a name; name of a cluster, role, instance or namespace
  labelsMax: 32, // labels of a process or a host, beside `host` and `deployed`
  labelBytesMax: 256, // name or value of a label
  // files
  fileBytesMax: 16 * 1024 * 1024, // a config file
  treeBytesMax: 256 * 1024 * 1024, // all files of a config directory
  planFileBytesMax: 400 * 1024 * 1024, // a saved plan, which has its directory in base64
  treeFilesMax: 50_000, // files of a config directory
  /**
   * A directory is sent in parts of about this many files. A file of `treePartBytes` is a part of its own, and a directory below that
   * size is sent whole.
   */
  treePartFiles: 16,
  treePartBytes: 16 * 1024,
  treePartsBytes: 64 * 1024 * 1024, // files that a keeper remembers, so that `apply` and `plan` need not send them again
  nestingDepthMax: 100, // objects and arrays inside each other
  listIndicesMax: 4, // indices after one name in `.properties` and INI: `grid[1][2]` has two
  formatPatternsMax: 200, // patterns under `formats` in the settings
  formatSettingsBytesMax: 128 * 1024, // a settings file that has `formats`
  spellingBytesMax: 256 * 1024, // a file that a keeper compares with its former text, or a host fills in without a thread; a comment in a larger one is watched as a change
  spellingComparisonsMax: 20, // such comparisons for one config of a change; further files count as changed
  spellingQuickBytesMax: 32 * 1024, // the files of a config that a keeper rewrites without a thread
  spellingCacheChars: 32 * 1024 * 1024,
  spellingHeapMegabytes: 2_048, // a thread that rewrites a file
  renderCheckBytesMax: 32 * 1024, // a value whose rendered file `keeper plan` and `apply` check; `keeper check` has no limit
  renderChecksMax: 500, // such values in one change
  /** How long render checks run before they yield to other work. */
  renderCheckSliceMs: 10,
  yamlScalarsMax: 1_000_000, // keys and values written in a YAML file, about 8 MB of records; JSON has no such limit
  yamlAliasedBytesMax: 128 * 1024 * 1024, // text that the aliases of a YAML file repeat
  valuesPerFileMax: 2_000_000, // values in a file other than JSON and TOML, with YAML's aliases written out
  documentsPerFileMax: 2_000, // documents of a YAML or `.properties` file
  profilesPerFileMax: 4_000, // Spring's profiles and the members of their groups, in a file with several documents
  overlayCombinationsMax: 1_024, // combinations of overlays of one config
  diagnosticsMax: 1_000, // errors that one check reports
  warningsPerFileMax: 100, // warnings about one file
  /** Above this number of changed files, all files of a directory are grouped into configs again. */
  groupsChangedMax: 2_000,
  compileDeadlineMs: 10_000, // CPU time to compile one file
  compileMegabyteMs: 4_000, // more time for each megabyte of the file
  compileHeapMegabytes: 1_024, // memory of one thread of the compiler
  compileQuickMs: 2_000, // a compile that takes longer counts as long
  quickCompilesMax: 2, // compiles at once that are not long yet
  longCompilesMax: 2, // long compiles at once, each of another source
  compileCacheBytes: 128 * 1024 * 1024, // compiled configs that a keeper or `check` keeps for the next compile
  /** A smaller cache gets no file, because its configs compile at once. */
  compileCacheBytesMin: 16 * 1024,
  compileCachesMax: 64, // directories whose compiled configs stay in the user's cache folder
  /** Characters of the schemas that a thread keeps compiled. Each takes 10 to 25 bytes. */
  knownSchemaChars: 1536 * 1024,
  /** Threads share files and values of this size or more; smaller ones are copied. */
  largeValueBytesMin: 256 * 1024,
  /**
   * An idle compiler thread exits if at most `compileHeavyFilesMax` files hold this many bytes. Its caches then cost
   * more than they save.
   */
  compileHeavyBytes: 1024 * 1024,
  compileHeavyFilesMax: 20,
  compileRestMs: 5_000,
  rescanMs: 10_000, // shortest pause between two scans of a watched directory without `--config-poll`
  configPollMsMin: 100, // shortest `--config-poll`
  configPollMsMax: 3_600_000, // longest `--config-poll`
  settleOneMs: 30,
  settleManyMs: 300,
  settleCutMs: 1_500, // wait for the rest of a watched file that is empty, gone, or ends in the middle of a line
  settleShortMs: 500, // the same for a file that is new or has fewer lines
  settleUnfinishedMsMax: 30_000, // longest wait for a file that goes on growing
  // programs without the SDK
  listsPerTextMax: 1_000, // lists of instances in one text
  listBodyCharsMax: 64 * 1024, // characters between the tags of a list of instances
  listDepthMax: 16, // nested sections in such a list
  listedCharsMax: 32 * 1024 * 1024, // characters of a text after its lists are filled in
  childKillAfterMs: 10_000,
  childSettleMs: 500,
  /** Delay before a signal is forwarded, in case its sender also sends it to the program. */
  childSignalWaitMs: 30,
  /** A signal that the process group got longer ago than this counts as a separate signal. */
  childSignalAgeMs: 1_000,
  /** A further SIGTERM or SIGINT within this time counts as a wrapper's copy of the first. */
  signalRepeatMs: 500,
  childFinalStateMs: 500,
  /** Interval between progress reports while `keeper exec` waits for its program to end. */
  childProgressMs: 50,
  // imports
  importPlainMax: 200_000, // plain values of one folder that an import writes
  importPageBytes: 4 * 1024 * 1024,
  importAnswerBytesMax: 256 * 1024 * 1024,
  importFileBytesMax: 256 * 1024 * 1024, // an export file
  importRequestsAtOnce: 64,
  importTimeoutMs: 15_000,
  importReconnectsMax: 10,
  importCompileMs: 300_000,
} as const

/** The reasons why `zfs send` can fail. */
export type SendRefusal =
  | { readonly rule: 'send.not-earlier'; readonly name: string }
  | { readonly rule: 'send.source-missing'; readonly name: string; readonly source: string }
  /** The file system is mounted, so it could change while it is being read. */
  | { readonly rule: 'send.busy'; readonly name: string }
  | { readonly rule: 'send.key-not-loaded'; readonly name: string }
  /** An encrypted dataset can be sent with properties only as a raw stream. */
  | { readonly rule: 'send.encrypted-properties'; readonly name: string; readonly dataset: string }
  /** `-R`: a descendant lacks the snapshot. */
  | { readonly rule: 'send.snapshot-missing'; readonly name: string; readonly missing: string }
  /** A block could not be read. */
  | { readonly rule: 'send.unreadable'; readonly name: string };

/** Why a stream cannot be received (`zfs_receive_one()`, `dmu_recv_begin_check()`). */

/** The kind of stream, if already known. It selects the prefix of the error message. */
export type ReceiveStage = 'any' | 'new' | 'incremental' | 'resume';

type Reason =
  /** The input is shorter than one record. */
  | { readonly rule: 'receive.no-stream' }
  | { readonly rule: 'receive.bad-magic' }
  | { readonly rule: 'receive.prefix-missing'; readonly name: string }
  | { readonly rule: 'receive.snapshot-with-prefix' }
  /** The destination of a full stream already exists. */
  | { readonly rule: 'receive.exists'; readonly name: string }
  | { readonly rule: 'receive.has-snapshots'; readonly snapshot: string }
  | { readonly rule: 'receive.root-volume'; readonly name: string }
  | { readonly rule: 'receive.has-children'; readonly child: string }
  | { readonly rule: 'receive.is-clone'; readonly name: string }
  | { readonly rule: 'receive.raw-on-plain' }
  | { readonly rule: 'receive.force-encrypted' }
  | { readonly rule: 'receive.not-there'; readonly name: string }
  | { readonly rule: 'receive.parent-missing'; readonly parent: string }
  | { readonly rule: 'receive.parent-not-filesystem'; readonly parent: string }
  | { readonly rule: 'receive.origin-missing'; readonly name: string }
  /** The snapshot that the stream builds on is not there. */
  | { readonly rule: 'receive.no-match'; readonly name: string }
  | { readonly rule: 'receive.modified'; readonly name: string }
  /** An interrupted receive must be resumed or aborted first. */
  | { readonly rule: 'receive.partial'; readonly name: string }
  | { readonly rule: 'receive.snapshot-exists'; readonly name: string }
  /** The stream ended early. `token` is set if the partial state was saved for resuming. */
  | { readonly rule: 'receive.incomplete'; readonly token?: string }
  | { readonly rule: 'receive.damaged'; readonly token?: string }
  | { readonly rule: 'receive.quota'; readonly name: string }
  | { readonly rule: 'receive.no-space' }
  | { readonly rule: 'receive.busy'; readonly name: string }
  | { readonly rule: 'receive.key-not-loaded' }
  | { readonly rule: 'receive.other-key' }
  | { readonly rule: 'pool.read-only' }
  | { readonly rule: 'pool.suspended' };

export type ReceiveRefusal = Reason & { readonly stage: ReceiveStage };

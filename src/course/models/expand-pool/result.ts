/**
 * The result of a move in the pool tool: its effect, or the ZFS rule that rejects it. The widget's texts
 * explain each effect and rule.
 */
import type { Pool } from './pool.ts';

export type Effect =
  | 'add'
  | 'add-single'
  | 'add-support'
  | 'attach'
  | 'expand'
  | 'replace'
  | 'replace-larger'
  | 'grow'
  | 'claim'
  | 'detach'
  | 'use-spare'
  | 'remove'
  | 'remove-special'
  | 'release';

export type Rule =
  | 'too-few'
  | 'mixed-sizes'
  | 'redundancy'
  | 'raidz-after-removal'
  | 'needs-disk'
  | 'needs-raidz'
  | 'no-expansion'
  | 'too-small'
  | 'not-mirrored'
  | 'not-top-level'
  | 'auxiliary'
  | 'spare-for-data'
  | 'last-vdev'
  | 'no-space'
  | 'raidz-present'
  | 'ashift-differs'
  | 'no-removal'
  | 'draid-fixed'
  | 'checkpoint'
  | 'busy';

export type MoveResult =
  | { readonly ok: true; readonly pool: Pool; readonly effect: Effect }
  | { readonly ok: false; readonly rule: Rule; readonly message: string };

export function refused(rule: Rule, message: string): MoveResult {
  return { ok: false, rule, message };
}

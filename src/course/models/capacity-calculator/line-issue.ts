/** Errors and notes for a typed `zpool create` line. */
import type { SpecRefusal } from '#simulator/zfs/vdev/parse-vdev-spec.ts';

/** The reason why the widget cannot build a pool from the line. */
export type LineIssue =
  | { readonly code: 'empty' }
  | { readonly code: 'other-command' | 'pool-output' | 'unfinished' | 'too-long' }
  | { readonly code: 'option'; readonly word: string }
  | { readonly code: 'option-value' | 'option-argument' | 'shell'; readonly word: string }
  | { readonly code: 'property'; readonly word: string }
  | { readonly code: 'ashift'; readonly value: string }
  | { readonly code: 'recordsize'; readonly value: string }
  | { readonly code: 'no-name' }
  | { readonly code: 'name'; readonly name: string }
  | { readonly code: 'reserved-name'; readonly name: string }
  | { readonly code: 'purpose'; readonly purpose: string }
  | { readonly code: 'no-such-disk'; readonly name: string }
  | { readonly code: 'disk-twice'; readonly name: string }
  | { readonly code: 'spec'; readonly refusal: SpecRefusal };

/** A part of the line that the builder ignored, replaced or corrected. */
export interface LineNote {
  readonly code: 'ignored' | 'mapped' | 'dash' | 'quote';
  readonly items: readonly string[];
}

export function refused(issue: LineIssue): { readonly ok: false; readonly issue: LineIssue } {
  return { ok: false, issue };
}

/** The data types of the pool drawing, and helpers for its selectable parts. */
import type { FilledDisk } from '#course/models/pool-setup/blocks.ts';
import type { HasPurpose } from '#course/models/pool-setup/purpose.ts';
import type { PlanDisk } from '#simulator/zfs/planner/task.ts';
import type { Tone } from '../../../authoring.ts';

export interface DrawnDisk extends PlanDisk, Partial<Pick<FilledDisk, 'sectors' | 'usableBytes'>> {
  /** Shown in place of the name. */
  readonly label?: string;
  readonly state?: 'arriving' | 'leaving' | 'failed' | 'standing-in' | undefined;
}

/**
 * A group of disks in the drawing: a `vdev`, the slot for a `new` vdev, or the `free` disks outside the pool. With a
 * `purpose` other than data, each disk shows that role's symbol.
 */
export interface DrawnGroup extends HasPurpose {
  readonly name: string;
  readonly kind: 'vdev' | 'new' | 'free';
  readonly title: string;
  readonly note?: string | undefined;
  /** Why this vdev cannot be created. */
  readonly problem?: string | undefined;
  readonly tone?: Tone | undefined;
  readonly disks: readonly DrawnDisk[];
  /**
   * An empty drive bay, drawn as a drop target for the selected disk. `description` is appended to its label for
   * screen readers.
   */
  readonly bay?: { readonly label: string; readonly description: string } | undefined;
}

const PART_KINDS = ['disk', 'group', 'bay'] as const;

/**
 * A selectable part of the drawing: a disk, a group of disks or a group's empty drive bay. A bay has the name of its
 * group.
 */
export interface Part {
  readonly kind: (typeof PART_KINDS)[number];
  readonly name: string;
}

export const isSamePart = (a: Part, b: Part): boolean => a.kind === b.kind && a.name === b.name;

export const partAttributes = ({ kind, name }: Part): Record<string, string> => ({
  'data-part': kind,
  'data-name': name,
});

export function partOf(element: Element | null | undefined): Part | undefined {
  const data = element?.closest<HTMLElement>('[data-part]')?.dataset;
  const kind = PART_KINDS.find((known) => known === data?.part);
  return kind && { kind, name: data?.name ?? '' };
}

export function elementOf(root: Element, { kind, name }: Part): HTMLElement | null {
  return root.querySelector(`[data-part="${kind}"][data-name="${CSS.escape(name)}"]`);
}

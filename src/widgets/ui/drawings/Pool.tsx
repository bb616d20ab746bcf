/**
 * Components that draw a pool's vdevs and disks, for use inside a `.drawing` element. With a `selection`, a vdev's
 * name or a disk is a button.
 */
import type { ComponentChildren, JSX } from 'preact';
import './disk.css';
import './pool.css';
import { Status, type Tone } from './StatusIcon.tsx';

interface Selection {
  readonly isSelected: boolean;
  readonly select: () => void;
  /** The button's tab index. Use -1 if it is reached with the arrow keys instead. */
  readonly tabIndex?: number;
}

/** The props of a vdev or a disk. Other attributes, such as those for dragging, are passed to its `<li>`. */
type ItemProps = JSX.IntrinsicElements['li'] & {
  readonly tone?: Tone | undefined;
  readonly selection?: Selection | undefined;
};

function Face({ class: name, tone, selection, children }: ItemProps) {
  if (!selection)
    return (
      <span class={name} data-tone={tone}>
        {children}
      </span>
    );
  return (
    <button
      type="button"
      class={`${name} draw-choice`}
      data-tone={tone}
      tabIndex={selection.tabIndex}
      aria-pressed={selection.isSelected}
      onClick={selection.select}
    >
      {children}
    </button>
  );
}

export function Vdevs(list: JSX.IntrinsicElements['ul']) {
  return <ul class="draw-vdevs" {...list} />;
}

interface VdevProps {
  readonly heading?: ComponentChildren;
  /** A note shown beside the heading. */
  readonly note?: ComponentChildren;
  /** Why this vdev cannot be created. */
  readonly problem?: string | undefined;
}

export function Vdev({ heading, note, problem, tone, selection, children, ...item }: ItemProps & VdevProps) {
  return (
    <li class="draw-vdev" data-tone={tone} {...item}>
      {heading && (
        <p class="draw-vdev-head">
          <Face class="draw-vdev-name" selection={selection}>
            {heading}
          </Face>{' '}
          {note}
        </p>
      )}
      {children}
      {problem && <Status tone="failed">{problem}</Status>}
    </li>
  );
}

export function Disks(list: JSX.IntrinsicElements['ul']) {
  return <ul class="draw-disks" {...list} />;
}

/** Draws one disk. Put its name in a `<b>` among the children. */
export function Disk({ tone, selection, children, ...item }: ItemProps) {
  return (
    <li {...item}>
      <Face class="draw-disk" tone={tone} selection={selection}>
        {children}
      </Face>
    </li>
  );
}

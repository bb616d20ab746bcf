/** Resizes the pane before it, by dragging or with the arrow keys. A double click restores the default size. */
import { useState } from 'preact/hooks';

const MIN_PERCENT = 15;
const MAX_PERCENT = 70;
const STEP_PERCENT = 4;

const AXES = {
  vertical: { start: 'left', size: 'width', pointer: 'clientX', less: 'ArrowLeft', more: 'ArrowRight' },
  horizontal: { start: 'top', size: 'height', pointer: 'clientY', less: 'ArrowUp', more: 'ArrowDown' },
} as const;

interface Props {
  readonly label: string;
  readonly orientation: keyof typeof AXES;
  /** The CSS property, set on the parent element, that holds the pane's size. */
  readonly property: string;
}

export function Splitter({ label, orientation, property }: Props) {
  const axis = AXES[orientation];
  const [percent, setPercent] = useState(MIN_PERCENT);
  const percentAt = (handle: HTMLElement, position = handle.getBoundingClientRect()[axis.start]) => {
    const box = (handle.parentElement ?? handle).getBoundingClientRect();
    const pane = (handle.previousElementSibling ?? handle).getBoundingClientRect();
    return (100 * (position - pane[axis.start])) / box[axis.size];
  };
  const resize = (handle: HTMLElement, wanted: number) => {
    const next = Math.min(MAX_PERCENT, Math.max(MIN_PERCENT, wanted));
    handle.parentElement?.style.setProperty(property, `${next}%`);
    setPercent(next);
  };
  return (
    <hr
      class="wb-splitter"
      tabIndex={0}
      aria-label={label}
      aria-orientation={orientation}
      aria-valuemin={MIN_PERCENT}
      aria-valuemax={MAX_PERCENT}
      aria-valuenow={Math.round(percent)}
      onFocus={({ currentTarget }) => setPercent(percentAt(currentTarget))}
      onDblClick={({ currentTarget }) => currentTarget.parentElement?.style.removeProperty(property)}
      onPointerDown={(event) => {
        event.preventDefault();
        event.currentTarget.setPointerCapture(event.pointerId);
      }}
      onPointerMove={(event) => {
        const handle = event.currentTarget;
        if (handle.hasPointerCapture(event.pointerId)) resize(handle, percentAt(handle, event[axis.pointer]));
      }}
      onKeyDown={(event) => {
        if (event.key !== axis.less && event.key !== axis.more) return;
        event.preventDefault();
        event.stopPropagation();
        resize(event.currentTarget, percent + (event.key === axis.more ? STEP_PERCENT : -STEP_PERCENT));
      }}
    />
  );
}

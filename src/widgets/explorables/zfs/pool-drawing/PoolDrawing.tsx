/**
 * Draws a ZFS pool's vdevs and disks for all pool tools. With `onPick`, disks, vdevs and empty drive bays become
 * buttons.
 */
import { LogOut, Plus } from 'lucide-preact';
import type { ComponentProps, JSX, TargetedKeyboardEvent } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Scale } from '#course/models/pool-setup/blocks.ts';
import { isAuxiliary, purposeOf } from '#course/models/pool-setup/purpose.ts';
import { Disk, Disks, Vdev, Vdevs } from '../../../authoring.ts';
import { DiskFace } from './DiskFace.tsx';
import { beginDrag, type DragHandlers } from './drag.ts';
import { type DrawnGroup, elementOf, isSamePart, type Part, partAttributes, partOf } from './parts.ts';
import './pool-drawing.css';
import './sectors.css';

interface Props {
  readonly label: string;
  readonly groups: readonly DrawnGroup[];
  readonly scale: Scale;
  /** Draws shorter disks. Tab stops once in each group, and the arrow keys reach the other disks. */
  readonly isCompact?: boolean;
  readonly lostBlocks?: readonly string[];
  readonly selected?: readonly Part[];
  /** Returns an action label for each part that is a valid target for the selection. */
  readonly actionAt?: (part: Part) => string | undefined;
  readonly onPick?: (part: Part) => void;
  readonly drag?: DragHandlers;
}

const ARROW_STEPS: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowDown: 1,
  ArrowLeft: -1,
  ArrowUp: -1,
};

function moveFocus(event: TargetedKeyboardEvent<HTMLElement>): void {
  const step = ARROW_STEPS[event.key];
  if (!step || event.altKey) return;
  event.preventDefault();
  const buttons = [...event.currentTarget.querySelectorAll('button')];
  buttons[buttons.findIndex((button) => button.matches(':focus')) + step]?.focus();
}

function Group({ group, ...props }: Props & { readonly group: DrawnGroup }): JSX.Element {
  const { scale, isCompact, lostBlocks = [], selected = [], actionAt, onPick } = props;
  const { name, kind, title, note, problem, tone, disks, bay } = group;
  const groupPart: Part = { kind: 'group', name };
  const bayPart: Part = { kind: 'bay', name };
  const BayIcon = kind === 'free' ? LogOut : Plus;
  const selectionOf = (part: Part, tabIndex = 0): ComponentProps<typeof Disk>['selection'] =>
    onPick && {
      isSelected: selected.some((one) => isSamePart(one, part)),
      select: () => onPick(part),
      tabIndex,
    };
  const pickBackground = ({ target }: MouseEvent): void => {
    if (bay && selected.length > 0 && target instanceof Element && !target.closest('button'))
      onPick?.(bayPart);
  };
  return (
    <Vdev
      {...partAttributes(groupPart)}
      data-kind={kind}
      data-purpose={purposeOf(group)}
      heading={kind === 'vdev' ? <b>{title}</b> : title}
      selection={kind === 'vdev' && !isAuxiliary(group) ? selectionOf(groupPart) : undefined}
      note={note && <span class="pool-note">{note}</span>}
      problem={problem}
      tone={tone}
      onClick={pickBackground}
    >
      <Disks aria-label={title}>
        {disks.map((disk, at) => {
          const part: Part = { kind: 'disk', name: disk.name };
          const action = actionAt?.(part);
          return (
            <Disk
              key={disk.name}
              {...partAttributes(part)}
              data-state={disk.state}
              data-target={action}
              tone={disk.state === 'failed' ? 'failed' : undefined}
              selection={selectionOf(part, isCompact && at > 0 ? -1 : 0)}
            >
              <DiskFace
                disk={disk}
                purpose={purposeOf(group)}
                scale={scale}
                lostBlocks={lostBlocks}
                action={action}
              />
            </Disk>
          );
        })}
        {bay && (
          <li key="bay" {...partAttributes(bayPart)} data-target={actionAt?.(bayPart)}>
            <button type="button" class="pool-bay" onClick={() => onPick?.(bayPart)}>
              <BayIcon aria-hidden="true" />
              {bay.label} <span class="sr-only">{bay.description}</span>
            </button>
          </li>
        )}
      </Disks>
    </Vdev>
  );
}

export function PoolDrawing(props: Props): JSX.Element {
  const root = useRef<HTMLDivElement>(null);
  const drag = useRef(props.drag);
  drag.current = props.drag;

  // A disk that moves to another group is rendered as a new element, so restore its focus.
  const focused = partOf(root.current?.querySelector(':focus'));
  useLayoutEffect(() => {
    if (root.current && focused && document.activeElement === document.body)
      elementOf(root.current, focused)?.querySelector('button')?.focus({ preventScroll: true });
  });

  return (
    <div
      ref={root}
      class="drawing pool-drawing"
      data-compact={props.isCompact || undefined}
      data-draggable={props.drag && true}
      onPointerDown={props.drag && ((event) => beginDrag(event, event.currentTarget, () => drag.current))}
    >
      <Vdevs aria-label={props.label} onKeyDown={moveFocus}>
        {props.groups.map((group) => (
          <Group key={group.name} group={group} {...props} />
        ))}
      </Vdevs>
    </div>
  );
}

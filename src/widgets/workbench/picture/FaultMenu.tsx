/**
 * The popup menu of faults and repairs for one part of the picture, such as a node or disk. Opens beside the drawing
 * if there is space, and closes when an entry is chosen.
 */
import { Button } from '../../ui/controls/Button.tsx';
import { Popup } from '../../ui/frame/Popup.tsx';
import { StatusIcon } from './Part.tsx';
import type { FaultAction, Item } from './view.ts';

export interface OpenMenu {
  readonly item: Item;
  readonly anchor: HTMLElement;
  readonly actions: readonly FaultAction[];
}

interface Props extends OpenMenu {
  readonly emptyText: string;
  onChoose(action: FaultAction): void;
  onClose(): void;
}

export function FaultMenu({ item, anchor, actions, emptyText, onChoose, onClose }: Props) {
  const close = () => {
    anchor.focus({ preventScroll: true });
    onClose();
  };
  const beside = anchor.closest<HTMLElement>('.pic-diagram, .pic-vdev') ?? anchor;
  return (
    <Popup
      anchor={anchor}
      beside={beside}
      onClose={onClose}
      class="pic-menu"
      role="menu"
      aria-label={item.name}
    >
      <strong aria-hidden="true">{item.name}</strong>
      {actions.map((action) => (
        <Button
          key={action.label}
          role="menuitem"
          data-tone={action.isRepair ? 'healthy' : 'failed'}
          onClick={() => {
            close();
            onChoose(action);
          }}
        >
          <StatusIcon />
          {action.label}
        </Button>
      ))}
      {actions.length === 0 && (
        <Button role="menuitem" aria-disabled="true" onClick={close}>
          {emptyText}
        </Button>
      )}
    </Popup>
  );
}

/** The view selector, the resource tree and its context menu. */
import { EllipsisVertical } from 'lucide-preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { controlOf } from '#course/web-interface/browser.ts';
import { useControls } from '../controls.ts';
import { Icon } from '../Icon.tsx';
import { PopupMenu } from '../tools/PopupMenu.tsx';
import type { Anchor } from '../tools/position.ts';
import { contextMenuOf, type InterfaceModel } from '../view-model.ts';
import { resourceOf } from './item.ts';
import { controlFor, Tree } from './Tree.tsx';

interface Props {
  readonly picture: InterfaceModel;
  readonly selected: string;
  readonly hasShell: boolean;
  /** Called when the user opens the selected entry's panel. */
  readonly onOpen: () => void;
}

export function TreePane({ picture, selected, hasShell, onOpen }: Props) {
  const { text, onGesture, marked, onView } = useControls();
  const { view, views, items, resources } = picture;
  const opener = useRef<HTMLElement | null>(null);
  const [anchor, setAnchor] = useState<Anchor>();
  const groups = contextMenuOf(picture, selected, hasShell);
  const label = items.find(({ id }) => resourceOf(id) === selected)?.label ?? selected;
  const isMarked = ({ id }: { readonly id: string }) => controlFor(id) === marked;
  useEffect(() => {
    if (resources.some(isMarked) && !items.some(isMarked)) onView('folder');
  }, [marked]);
  const openMenu = (from: HTMLElement, at: Anchor | undefined) => {
    opener.current = from;
    setAnchor(at);
  };
  const isOpen = anchor !== undefined && groups.length > 0;
  useEffect(() => {
    if (!isOpen) setAnchor(undefined);
  }, [isOpen, anchor]);
  return (
    <div class="pve-side" data-part="tree">
      <div class="pve-views">
        <select
          aria-label={text('treeView')}
          value={view}
          data-control={marked?.startsWith('view:') ? marked : controlOf({ kind: 'view', view })}
          onChange={({ currentTarget }) => {
            const chosen = views.find((one) => one === currentTarget.value);
            if (chosen) onGesture({ kind: 'view', view: chosen });
          }}
        >
          {views.map((one) => (
            <option key={one} value={one}>
              {text(`view.${one}`)}
            </option>
          ))}
        </select>
        <button
          type="button"
          class="pve-button"
          tabIndex={-1}
          aria-label={text('contextMenu', { label })}
          aria-haspopup="menu"
          aria-expanded={isOpen}
          aria-disabled={groups.length === 0}
          onClick={({ currentTarget }) =>
            openMenu(currentTarget, isOpen ? undefined : currentTarget.getBoundingClientRect())
          }
        >
          <Icon shape={EllipsisVertical} />
        </button>
      </div>
      <Tree
        label={text(`view.${view}`)}
        items={items}
        selected={selected}
        onOpen={onOpen}
        onMenu={openMenu}
      />
      {isOpen ? (
        <PopupMenu
          label={label}
          groups={groups}
          opener={opener}
          anchor={anchor}
          onClose={() => setAnchor(undefined)}
        />
      ) : null}
    </div>
  );
}

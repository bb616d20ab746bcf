/** The menu of pages for the selected resource. A group starts collapsed if none of its entries is simulated. */
import { ChevronDown } from 'lucide-preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { controlOf } from '#course/web-interface/browser.ts';
import type { PageId, ResourceKind } from '#course/web-interface/menus.ts';
import { isSelected, useTabStops } from '../../../ui/frame/useTabStops.ts';
import { notSimulatedAttributes, useControls } from '../controls.ts';
import { Icon } from '../Icon.tsx';
import { pageIcon } from '../icons.ts';
import { moveFocus } from '../list-keys.ts';
import { scrollWithin } from '../reveal.ts';
import type { MenuItem } from '../view-model.ts';

const TABS = '[role="tab"]';

interface Props {
  readonly kind: ResourceKind;
  readonly label: string;
  readonly items: readonly MenuItem[];
  readonly page: PageId | undefined;
  /** The id of the element that shows the page. */
  readonly pageId: string;
}

export function PageMenu({ kind, label, items, page, pageId }: Props) {
  const { text, onGesture, marked } = useControls();
  const ref = useRef<HTMLDivElement>(null);
  const [expandedGroups, setExpandedGroups] = useState<Partial<Record<`${ResourceKind} ${PageId}`, boolean>>>(
    {},
  );
  useTabStops(ref, TABS, isSelected);
  useEffect(() => {
    const menu = ref.current;
    const open = menu?.querySelector('[aria-selected="true"]');
    if (!menu || !open) return undefined;
    // Use an observer, so that a menu in a hidden pane scrolls once it becomes visible.
    const observer = new ResizeObserver(() =>
      scrollWithin(menu.querySelector('[data-marked]') ?? open, menu.parentElement),
    );
    observer.observe(menu);
    return () => observer.disconnect();
  }, [kind, page]);
  const groups = Map.groupBy(items, ({ parent }) => parent);
  const childrenOf = (id: PageId) => groups.get(id) ?? [];
  const mustBeVisible = ({ id }: MenuItem) => id === page || controlOf({ kind: 'page', page: id }) === marked;
  const isOpen = (id: PageId) =>
    childrenOf(id).some(mustBeVisible) ||
    (expandedGroups[`${kind} ${id}`] ?? childrenOf(id).some(({ isSimulated }) => isSimulated));
  const setOpen = (id: PageId, value: boolean) =>
    setExpandedGroups({ ...expandedGroups, [`${kind} ${id}`]: value });
  return (
    <div
      class="pve-menu"
      role="tablist"
      aria-label={label}
      aria-orientation="vertical"
      // Firefox makes a scrolling element a tab stop of its own.
      tabIndex={-1}
      ref={ref}
      onKeyDown={(event) => {
        const isRow = getComputedStyle(event.currentTarget).flexDirection === 'row';
        const next =
          moveFocus(event, TABS, 'vertical') ?? (isRow ? moveFocus(event, TABS, 'horizontal') : undefined);
        const item = items.find(({ id }) => id === next?.dataset.page);
        if (item?.isSimulated) onGesture({ kind: 'page', page: item.id });
      }}
    >
      {items.map(({ id, parent, isSimulated }) => {
        if (parent !== undefined && !isOpen(parent)) return null;
        const isGroup = childrenOf(id).length > 0;
        return (
          <button
            key={id}
            type="button"
            role="tab"
            class={parent === undefined ? 'pve-entry' : 'pve-entry is-child'}
            tabIndex={-1}
            aria-selected={id === page}
            aria-expanded={isGroup ? isOpen(id) : undefined}
            aria-controls={id === page ? pageId : undefined}
            data-page={id}
            data-control={controlOf({ kind: 'page', page: id })}
            {...(isSimulated ? {} : notSimulatedAttributes(text))}
            onClick={(click) => {
              const { target } = click;
              const isOnArrow = target instanceof Element && target.closest('.pve-fold') !== null;
              const opensPage = isSimulated && !isOnArrow;
              if (isGroup) setOpen(id, opensPage || !isOpen(id));
              if (opensPage) onGesture({ kind: 'page', page: id }, click);
            }}
            onKeyDown={({ key }) => {
              if (isGroup && (key === 'ArrowRight' || key === 'ArrowLeft')) setOpen(id, key === 'ArrowRight');
            }}
          >
            <Icon shape={pageIcon(id)} />
            <span class="pve-page-name">{text(`page.${id}`)}</span>
            {isGroup ? (
              <span class="pve-fold">
                <Icon shape={ChevronDown} />
              </span>
            ) : null}
          </button>
        );
      })}
    </div>
  );
}

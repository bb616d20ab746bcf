/**
 * The resource tree. It keeps the focus itself and uses `aria-activedescendant`, so that entries can be added and
 * removed.
 */
import { ChevronDown } from 'lucide-preact';
import { useEffect, useId, useMemo, useRef, useState } from 'preact/hooks';
import { controlOf } from '#course/web-interface/browser.ts';
import { DATACENTER } from '#course/web-interface/menus.ts';
import { useControls } from '../controls.ts';
import { Icon } from '../Icon.tsx';
import { ITEM_ICONS } from '../icons.ts';
import { MarkIcon } from '../MarkIcon.tsx';
import type { Anchor } from '../tools/position.ts';
import { useRowWindow } from '../useRowWindow.ts';
import { resourceOf, type TreeItem, tipOf } from './item.ts';
import { moveInTree, typeAheadTarget, visibleItems } from './keys.ts';
import './tree.css';

interface Props {
  readonly label: string;
  readonly items: readonly TreeItem[];
  /** The id of the selected resource or folder. */
  readonly selected: string;
  readonly onOpen: () => void;
  readonly onMenu: (tree: HTMLElement, at: Anchor) => void;
}

/** Letters typed within this time of each other form one type-ahead prefix. */
const TYPE_AHEAD_MS = 700;

/** Collects letters typed in quick succession into a type-ahead prefix. */
function useTypeAhead(): (event: KeyboardEvent) => string | undefined {
  const typed = useRef({ text: '', atMs: 0 });
  return ({ key, timeStamp, ctrlKey, altKey, metaKey }) => {
    if (ctrlKey || altKey || metaKey || !/^[\p{L}\p{N}]$/u.test(key)) return undefined;
    const before = timeStamp - typed.current.atMs < TYPE_AHEAD_MS ? typed.current.text : '';
    typed.current = { text: before + key, atMs: timeStamp };
    return typed.current.text;
  };
}

export const controlFor = (id: string) => controlOf({ kind: 'tree', resource: resourceOf(id) });

function Entry({ item }: { readonly item: TreeItem }) {
  const { text } = useControls();
  const { kind, label, mark, used, hasChildren } = item;
  const share = used === undefined ? undefined : `${Math.round(100 * used)}%`;
  const render = () => (
    <>
      <span class="pve-fold">{hasChildren ? <Icon shape={ChevronDown} /> : null}</span>
      <span class="pve-symbol" data-mark={mark}>
        <Icon shape={ITEM_ICONS[kind]} />
        {mark && mark !== 'stopped' && mark !== 'available' ? <MarkIcon mark={mark} /> : null}
        {share === undefined ? null : <span class="pve-fill" style={{ '--share': share }} />}
      </span>
      <span class="pve-label">{label}</span>
      {mark ? <span class="sr-only"> {text(`mark.${mark}`)}</span> : null}
    </>
  );
  return useMemo(render, [kind, label, mark, share, hasChildren, text]);
}

export function Tree({ label, items, selected, onOpen, onMenu }: Props) {
  const { text, onGesture, marked } = useControls();
  const id = useId();
  const [folded, setFolded] = useState<ReadonlySet<string>>(new Set());
  // Remember which entry was selected, because in the Tag View one guest can have several.
  const [chosen, setChosen] = useState('');
  const prefixAfter = useTypeAhead();
  const selectedEntries = items.filter((item) => resourceOf(item.id) === selected);
  const current = selectedEntries.find((item) => item.id === chosen) ?? selectedEntries[0];
  const scrollTarget = (marked && items.find((item) => controlFor(item.id) === marked)) || current;
  useEffect(() => {
    const ancestors = new Set(scrollTarget?.parent === undefined ? [] : [DATACENTER, scrollTarget.parent]);
    setFolded((before) => (before.isDisjointFrom(ancestors) ? before : before.difference(ancestors)));
  }, [scrollTarget?.id, scrollTarget?.parent, marked]);
  const visible = visibleItems(items, folded);
  const at = current ? visible.indexOf(current) : -1;
  const { ref, onScroll, from, to } = useRowWindow<HTMLDivElement>(
    visible.length,
    scrollTarget ? visible.indexOf(scrollTarget) : -1,
    scrollTarget?.id,
  );
  const toggle = (entry: string) => setFolded((before) => before.symmetricDifference(new Set([entry])));
  const select = (entry: string, click?: MouseEvent) =>
    onGesture({ kind: 'tree', resource: resourceOf(entry) }, click, () => {
      setChosen(entry);
      if (click) onOpen();
    });
  const openMenu = (event: Event, anchor: Anchor | undefined) => {
    event.preventDefault();
    if (ref.current) onMenu(ref.current, anchor ?? ref.current.getBoundingClientRect());
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const { key, shiftKey } = event;
    if (key === 'ContextMenu' || (key === 'F10' && shiftKey))
      return openMenu(
        event,
        ref.current?.querySelector('[aria-selected="true"] .pve-label')?.getBoundingClientRect(),
      );
    if (key === 'Enter') return onOpen();
    const here = visible[at]?.id ?? DATACENTER;
    const typed = prefixAfter(event);
    const found = typed === undefined ? undefined : typeAheadTarget(typed, visible, here);
    const move = found === undefined ? moveInTree(key, visible, here, folded) : undefined;
    if (found === undefined && move === undefined) return;
    event.preventDefault();
    if (move?.kind === 'toggle') toggle(here);
    else select(move?.id ?? found ?? here);
  };
  return (
    <div
      class="pve-tree"
      role="tree"
      aria-label={label}
      aria-activedescendant={at >= from && at < to ? `${id}-${at}` : undefined}
      tabIndex={0}
      style={{ '--before': from, '--after': visible.length - to }}
      ref={ref}
      onScroll={onScroll}
      onKeyDown={onKeyDown}
    >
      {visible.slice(from, to).map((item, offset) => (
        // biome-ignore lint/a11y/useKeyWithClickEvents lint/a11y/useFocusableInteractive: the tree has the focus and the keys
        <div
          key={item.id}
          id={`${id}-${from + offset}`}
          class="pve-item"
          role="treeitem"
          aria-level={item.level}
          aria-selected={item === current}
          aria-expanded={item.hasChildren ? !folded.has(item.id) : undefined}
          aria-description={item.row && tipOf(item.row, text)}
          style={{ '--level': item.level }}
          data-row
          data-tip={item.row && tipOf(item.row, text)}
          data-control={controlFor(item.id)}
          onClick={(click) => {
            const { target } = click;
            if (item.hasChildren && target instanceof Element && target.closest('.pve-fold'))
              return toggle(item.id);
            select(item.id, click);
          }}
          onDblClick={() => item.hasChildren && toggle(item.id)}
          onContextMenu={(event) => {
            select(item.id);
            openMenu(event, { left: event.clientX, top: event.clientY, bottom: event.clientY });
          }}
        >
          <Entry item={item} />
        </div>
      ))}
    </div>
  );
}

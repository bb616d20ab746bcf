/** The resource tree: one entry has the focus and is selected; arrows, Home, End and typing as in every tree. */
import { useRef, useState } from 'preact/hooks';
import { isSelected, useTabStops } from '../../../ui/frame/useTabStops.ts';
import { MarkIcon } from '../MarkIcon.tsx';
import type { ClusterViewTexts } from '../texts.ts';
import { FillBar, Icon } from './Icon.tsx';
import type { TreeItem } from './item.ts';
import { moveInTree, typedTo, visibleItems } from './keys.ts';
import './tree.css';

interface Props {
  readonly text: ClusterViewTexts;
  readonly label: string;
  readonly items: readonly TreeItem[];
  readonly selected: string;
  readonly onSelect: (id: string) => void;
}

/** Letters typed within this time belong to one name. */
const TYPING_MS = 700;

/** What was typed so far: letters soon after each other belong together. */
function useTyping(): (event: KeyboardEvent) => string | undefined {
  const typed = useRef({ text: '', atMs: 0 });
  return ({ key, timeStamp, ctrlKey, altKey, metaKey }) => {
    if (ctrlKey || altKey || metaKey || !/^[\p{L}\p{N}]$/u.test(key)) return undefined;
    const before = timeStamp - typed.current.atMs < TYPING_MS ? typed.current.text : '';
    typed.current = { text: before + key, atMs: timeStamp };
    return typed.current.text;
  };
}

export function Tree({ text, label: treeLabel, items, selected, onSelect }: Props) {
  const [folded, setFolded] = useState<ReadonlySet<string>>(new Set());
  const tree = useRef<HTMLDivElement>(null);
  const typedWith = useTyping();
  useTabStops(tree, '[role="treeitem"]', isSelected);
  const visible = visibleItems(items, folded);
  const toggle = (id: string) => setFolded((before) => before.symmetricDifference(new Set([id])));
  const goTo = (id: string) => {
    const at = visible.findIndex((item) => item.id === id);
    // First the focus: after a change the page would have to be laid out for it.
    tree.current?.querySelectorAll<HTMLElement>('[role="treeitem"]')[at]?.focus();
    onSelect(id);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const typed = typedWith(event);
    const found = typed === undefined ? undefined : typedTo(typed, visible, selected);
    const move = found === undefined ? moveInTree(event.key, visible, selected, folded) : undefined;
    if (found === undefined && move === undefined) return;
    event.preventDefault();
    if (move?.kind === 'toggle') toggle(selected);
    else goTo(move?.id ?? found ?? selected);
  };
  return (
    <div class="cv-tree" role="tree" aria-label={treeLabel} ref={tree}>
      {visible.map(({ id, level, kind, label, mark, used, hasChildren }) => (
        <div
          key={id}
          class="cv-item"
          role="treeitem"
          aria-level={level}
          aria-selected={id === selected}
          aria-expanded={hasChildren ? !folded.has(id) : undefined}
          tabIndex={-1}
          style={{ '--level': level }}
          data-mark={mark}
          onKeyDown={onKeyDown}
          onClick={() => {
            if (hasChildren && id === selected) toggle(id);
            onSelect(id);
          }}
        >
          <span class="cv-symbol" aria-hidden="true" title={mark && text(`mark.${mark}`)}>
            <Icon kind={kind} />
            {mark && mark !== 'stopped' ? (
              <span class="cv-sign">
                <MarkIcon mark={mark} />
              </span>
            ) : null}
          </span>
          {used === undefined ? null : <FillBar used={used} />}
          <span class="cv-label">{label}</span>
          {mark ? <span class="sr-only"> {text(`mark.${mark}`)}</span> : null}
        </div>
      ))}
    </div>
  );
}

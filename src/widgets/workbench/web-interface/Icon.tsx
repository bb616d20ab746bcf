/** A page has about a hundred icons. This draws them with fewer components, elements and attributes than Lucide does. */
import type { IconNode, LucideIcon } from 'lucide-preact';
import { h, type VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { memoize } from '../../../simulator/kernel/memoize.ts';
import type { Mark } from './marks.ts';

/** The icon's elements, with all paths joined into one. A Lucide component only passes its data on. */
export const elementsOf = memoize((shape: LucideIcon): IconNode => {
  const { node } = (shape({}) as VNode<{ icon: { node: IconNode } }>).props.icon;
  // A path may begin with a relative move, which counts from the origin.
  const d = node.map(([tag, attributes]) => (tag === 'path' ? `M0 0${attributes.d}` : '')).join('');
  return [['path', { d }], ...node.filter(([tag]) => tag !== 'path')];
});

interface Props {
  readonly shape: LucideIcon | undefined;
  /** The state that it stands for. */
  readonly mark?: Mark;
}

/** Decorative, and not rendered again with its row. */
export function Icon({ shape, mark }: Props) {
  return useMemo(
    () =>
      shape ? (
        <svg class={mark ? 'pve-mark' : 'pve-icon'} data-mark={mark} viewBox="0 0 24 24" aria-hidden="true">
          {elementsOf(shape).map(([tag, attributes]) => h(tag, attributes))}
        </svg>
      ) : null,
    [shape, mark],
  );
}

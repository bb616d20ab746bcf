/**
 * Renders Lucide icons with fewer components, elements and attributes than Lucide does, because a page has about a
 * hundred.
 */
import type { LucideIcon, LucideIconNode } from 'lucide-preact';
import { h, type VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { memoize } from '#simulator/kernel/memoize.ts';
import type { Mark } from './marks.ts';

/**
 * Extracts an icon's SVG elements and joins its paths into one. The Lucide component is called directly, since it
 * only passes this data on as props.
 */
export const elementsOf = memoize((shape: LucideIcon): LucideIconNode[] => {
  const { node } = (shape({}) as VNode<{ icon: { node: LucideIconNode[] } }>).props.icon;
  // Move to the origin before each path, because a path may begin with a relative move.
  const d = node.map(([tag, attributes]) => (tag === 'path' ? `M0 0${attributes.d}` : '')).join('');
  return [['path', { d }], ...node.filter(([tag]) => tag !== 'path')];
});

interface Props {
  readonly shape: LucideIcon | undefined;
  /** The status that the icon represents, if any. */
  readonly mark?: Mark;
}

/** A decorative icon. It is memoised, so that it does not rerender with its row. */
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

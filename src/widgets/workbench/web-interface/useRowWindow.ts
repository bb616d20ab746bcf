import { useEffect, useRef, useState } from 'preact/hooks';

/** Lists with up to this many rows are rendered in full. */
const UNWINDOWED_ROWS_MAX = 60;
/**
 * The rendered range moves in steps of this many rows, and extends about one step beyond each edge of the visible
 * area.
 */
const STEP = 8;
/** The number of rows rendered before the list has been measured. */
const INITIAL_ROWS = 24;

/**
 * Virtualises a long list of equally tall rows (`[data-row]`): returns the range to render. The element scrolls to
 * `targetRow` whenever `scrollKey` changes.
 */
export function useRowWindow<E extends HTMLElement>(count: number, targetRow: number, scrollKey: unknown) {
  const ref = useRef<E>(null);
  const [{ first, rows }, setRange] = useState({ first: 0, rows: INITIAL_ROWS });
  const isWindowed = count > UNWINDOWED_ROWS_MAX;
  const rowHeight = () => {
    const row = ref.current?.querySelector('[data-row]');
    return (row && Number.parseFloat(getComputedStyle(row).height)) || undefined;
  };
  const onScroll = () => {
    const height = isWindowed ? rowHeight() : undefined;
    if (!ref.current || !height) return;
    const next = {
      first: Math.max(0, Math.floor(ref.current.scrollTop / height / STEP - 0.5) * STEP),
      rows: Math.ceil(ref.current.clientHeight / height) + 2 * STEP,
    };
    setRange((before) => (before.first === next.first && before.rows === next.rows ? before : next));
  };
  useEffect(() => {
    if (!isWindowed || !ref.current) return undefined;
    const observer = new ResizeObserver(onScroll);
    observer.observe(ref.current);
    return () => observer.disconnect();
  }, [isWindowed]);
  useEffect(() => {
    const list = ref.current;
    if (!list || targetRow < 0) return undefined;
    // Use an observer, so that a list in a hidden pane scrolls once it becomes visible.
    const observer = new ResizeObserver(() => {
      const height = rowHeight();
      if (!height || list.clientHeight === 0) return;
      observer.disconnect();
      const head = list.querySelector('thead')?.offsetHeight ?? 0;
      const minScrollTop = head + (targetRow + 1) * height - list.clientHeight;
      list.scrollTop = Math.min(Math.max(list.scrollTop, minScrollTop), targetRow * height);
    });
    observer.observe(list);
    return () => observer.disconnect();
  }, [scrollKey, targetRow < 0]);
  const from = isWindowed ? Math.max(0, Math.min(first, count - rows)) : 0;
  const to = isWindowed ? Math.min(count, from + rows) : count;
  return { ref, onScroll, from, to, isWindowed };
}

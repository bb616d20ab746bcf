/** The body of a custom slide. It puts long lists in columns, and shrinks the font only if that is not enough. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

/** How well the content fits the slide. `small`: the font is below 20 px. `cut`: some of the content is not visible. */
export type Fit = 'good' | 'small' | 'cut';

const STEP = 0.04;
const SMALLEST = 0.3;
const LEGIBLE = 0.55;
/** The smallest font scale at which one column still reads better than several. */
const ONE_COLUMN = 0.8;
const LONG_LIST = '.own-text > :is(ul, ol) > :nth-child(4)';

function fitBody(body: HTMLElement): Fit {
  const boxes = [body, ...body.querySelectorAll('.own-text')];
  const fits = (size: number, columns: number) => {
    body.style.setProperty('--fit', size.toFixed(2));
    body.dataset.columns = String(columns);
    return (
      body.scrollHeight <= body.clientHeight + 1 &&
      boxes.every((box) => box.scrollWidth <= box.clientWidth + 1)
    );
  };
  for (let size = 1; size >= ONE_COLUMN; size -= STEP) if (fits(size, 1)) return 'good';
  const counts = body.querySelector(LONG_LIST) ? [1, 2, 3] : [1];
  for (let size = 1; size >= SMALLEST; size -= STEP) {
    // A third column is narrow, so two come first as long as they are easy to read.
    const allowed = size > ONE_COLUMN ? counts.slice(0, 2) : counts;
    if (allowed.some((columns) => fits(size, columns))) return size < LEGIBLE ? 'small' : 'good';
  }
  return 'cut';
}

interface Props {
  readonly children: ComponentChildren;
  readonly onFit?: ((fit: Fit) => void) | undefined;
}

export function FittedBody({ children, onFit }: Props) {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const body = box.current;
    if (!body) return undefined;
    // A hidden slide has no size, so the text is fitted when the slide appears.
    const observer = new ResizeObserver(() => {
      const fit = fitBody(body);
      onFit?.(fit);
    });
    observer.observe(body);
    return () => observer.disconnect();
  }, [children]);
  return (
    <div class="slide-body own-body" ref={box}>
      <div>{children}</div>
    </div>
  );
}

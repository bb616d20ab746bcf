import { useLayoutEffect, useRef } from 'preact/hooks';

/** When a form or button of the guide disappears while it has the focus, the next question or the task takes it. */
export function useGuideFocus() {
  const ref = useRef<HTMLDivElement>(null);
  const focused = ref.current?.querySelector(':focus');
  useLayoutEffect(() => {
    if (!focused || focused.isConnected) return;
    const find = (selector: string) => ref.current?.querySelector<HTMLElement>(selector);
    (find('.question :is(input, select)') ?? find('.lab-task h2'))?.focus({ preventScroll: true });
  });
  return ref;
}

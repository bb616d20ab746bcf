import { useRef } from 'preact/hooks';
import type { PartProps } from './props.ts';

/** Whether to expand a collapsible section because the URL has set `setting`. Once true, it stays true. */
export function useOpenedByLink({ phase }: PartProps['linked'], setting: unknown): boolean {
  const isOpen = useRef(false);
  isOpen.current ||= phase === 'linked' && Boolean(setting);
  return isOpen.current;
}

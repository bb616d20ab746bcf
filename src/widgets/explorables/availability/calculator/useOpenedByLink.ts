import { useRef } from 'preact/hooks';
import type { PartProps } from './props.ts';

/** Whether a link has set something in a section. Returning to the defaults must not collapse it again. */
export function useOpenedByLink({ phase }: PartProps['linked'], setting: unknown): boolean {
  const isOpen = useRef(false);
  isOpen.current ||= phase === 'linked' && Boolean(setting);
  return isOpen.current;
}

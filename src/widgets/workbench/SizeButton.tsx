/** A button at the end of the tabs that enlarges a workbench in a lesson, or a task pane above the work area. */
import type { ComponentProps } from 'preact';
import { Button } from '../ui/controls/Button.tsx';

export function SizeButton({
  label,
  children,
  ...button
}: ComponentProps<typeof Button> & { readonly label: string }) {
  return (
    <Button isQuiet class="wb-size" title={label} aria-label={label} {...button}>
      {children}
      <span class="browser-long">{label}</span>
    </Button>
  );
}

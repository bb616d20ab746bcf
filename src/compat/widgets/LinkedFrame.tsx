/** The frame of 0.2.0, which takes its content as `stage` instead of as children. */
import type { ComponentChildren, ComponentProps } from 'preact';
import { LinkedFrame as Frame } from '../../widgets/ui/frame/LinkedFrame.tsx';

type Props<Settings> = Omit<ComponentProps<typeof Frame<Settings>>, 'children' | 'summary' | 'happened'> & {
  readonly stage: ComponentChildren;
  readonly happened: string;
};

export function LinkedFrame<Settings>({ stage, happened, ...props }: Props<Settings>) {
  return (
    <Frame {...props} summary={happened}>
      {stage}
    </Frame>
  );
}

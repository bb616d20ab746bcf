/** Lists the hints of a lab step that the learner has asked for. `shown` is their number. */
import type { VNode } from 'preact';
import { announced } from '../../ui/announce/announced.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { reveal } from '../../workbench/task-pane/reveal.ts';

interface Props {
  readonly hints: readonly (string | VNode)[];
  readonly shown: number;
}

export function Hints({ hints, shown }: Props) {
  return (
    <ol class="lab-hints" {...announced}>
      {hints.slice(0, shown).map((hint, index) => (
        <li key={index} ref={reveal}>
          {typeof hint === 'string' ? <InlineMarkdown text={hint} /> : hint}
        </li>
      ))}
    </ol>
  );
}

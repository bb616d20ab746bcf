/** One line of terminal output as HTML. */
import { isHighlighted, splitPrompt } from './line-style.ts';

interface Props {
  readonly line: string;
  readonly highlight?: readonly RegExp[];
  readonly isProse?: boolean | undefined;
  /** Whether a program is waiting for an answer to this line. Sighted users see it beside the input field instead. */
  readonly isOpenQuestion?: boolean;
}

/** On a demo's stage, a longer line loses the gaps between its columns. */
const WIDE_COLUMNS = 56;

export function LogLine({ line, highlight, isProse, isOpenQuestion = false }: Props) {
  if (isOpenQuestion) return <div class="term-question sr-only">{line}</div>;
  const isMarked = isHighlighted(line, highlight);
  const parts = splitPrompt(line);
  if (!parts)
    return (
      <div
        class={isProse && !isMarked ? 'term-prose' : undefined}
        data-wide={line.length > WIDE_COLUMNS || undefined}
      >
        {isMarked ? <mark>{line}</mark> : line || '\u00a0'}
      </div>
    );
  return (
    <div class="term-command">
      <span>{parts.prompt}</span>
      <b>{parts.command}</b>
    </div>
  );
}

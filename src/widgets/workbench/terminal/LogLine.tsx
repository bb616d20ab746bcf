/** One line of terminal output as HTML. */
import { isHighlighted, splitPrompt } from './line-style.ts';
import type { Cell } from './table-cells.ts';

interface Props {
  readonly line: string;
  readonly highlight?: readonly RegExp[];
  readonly cells?: readonly Cell[] | undefined;
  /** Whether a program is waiting for an answer to this line. Sighted users see it beside the input field instead. */
  readonly isOpenQuestion?: boolean;
}

export function LogLine({ line, highlight, cells, isOpenQuestion = false }: Props) {
  if (isOpenQuestion) return <div class="term-question sr-only">{line}</div>;
  const parts = splitPrompt(line);
  const content =
    cells?.map(({ text, width }, at) => (
      <span key={at} class="term-cell" style={{ inlineSize: `${width + 1}ch` }}>
        {text}
      </span>
    )) ??
    (line || '\u00a0');
  if (!parts) return <div>{isHighlighted(line, highlight) ? <mark>{content}</mark> : content}</div>;
  return (
    <div class="term-command">
      <span>{parts.prompt}</span>
      <b>{parts.command}</b>
    </div>
  );
}

/** One line of terminal output as HTML. */
import { isHighlighted, splitPrompt } from './line-style.ts';

export function LogLine({
  line,
  highlight,
}: {
  readonly line: string;
  readonly highlight?: readonly RegExp[];
}) {
  const parts = splitPrompt(line);
  if (!parts) return <div>{isHighlighted(line, highlight) ? <mark>{line}</mark> : line || '\u00a0'}</div>;
  return (
    <div class="term-command">
      <span>{parts.prompt}</span>
      <b>{parts.command}</b>
    </div>
  );
}

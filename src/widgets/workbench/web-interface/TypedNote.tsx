/** What a button has typed into a terminal, and the error if the command had one. */
import type { Answer, Typed } from './answer.ts';
import { MarkSign } from './MarkSign.tsx';
import type { ClusterViewTexts } from './texts.ts';

interface Props {
  readonly text: ClusterViewTexts;
  readonly typed: Typed | undefined;
  readonly answer: Answer | undefined;
}

export function TypedNote({ text, typed, answer }: Props) {
  return (
    <div class="cv-note" role="status">
      {typed ? <p>{text('typed', { host: typed.host, line: typed.line })}</p> : null}
      {answer && !answer.isOk ? (
        <p class="cv-error">
          <MarkSign text={text} mark="error" />
          {answer.error}
        </p>
      ) : null}
    </div>
  );
}

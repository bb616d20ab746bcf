/** Shows terminal output verbatim. It scrolls horizontally, also by keyboard. */
import { useScrollStop } from '../../ui/frame/useScrollStop.ts';

export function TerminalText({ label, output }: { readonly label: string; readonly output: string }) {
  const { ref, tabIndex } = useScrollStop<HTMLPreElement>();
  return (
    <figure class="quiz-terminal">
      <figcaption class="question-hint">{label}</figcaption>
      <pre class="question-output" ref={ref} tabIndex={tabIndex}>
        {output}
      </pre>
    </figure>
  );
}

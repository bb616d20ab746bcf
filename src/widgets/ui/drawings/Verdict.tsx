/** A coloured panel that says whether a command is accepted, and a block for the program's output. */
import type { ComponentChildren } from 'preact';
import './drawing.css';
import type { Tone } from './StatusIcon.tsx';
import './verdict.css';

export function Verdict({ tone, children }: { readonly tone: Tone; readonly children: ComponentChildren }) {
  return (
    <section class="draw-panel draw-verdict" data-tone={tone}>
      {children}
    </section>
  );
}

/** Shows a program's output, marked as English whatever the page's language. */
export function ProgramOutput({ lines }: { readonly lines: readonly string[] }) {
  return lines.length === 0 ? null : (
    <pre class="draw-output" lang="en">
      {lines.join('\n')}
    </pre>
  );
}

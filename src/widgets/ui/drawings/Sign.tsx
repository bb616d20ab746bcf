/** The states that drawings show, and the shape that accompanies each state's colour. */
import type { ComponentChildren } from 'preact';
import './drawing.css';

export type Tone = 'healthy' | 'degraded' | 'failed' | 'blocked' | 'fenced' | 'unknown';

/** Without `tone`, it takes its shape and colour from the nearest `data-tone`. */
export function Sign({ tone }: { readonly tone?: Tone }) {
  return <span class="sign" data-tone={tone} aria-hidden="true" />;
}

/** A state as colour, sign and words. */
export function Status({ tone, children }: { readonly tone?: Tone; readonly children: ComponentChildren }) {
  return (
    <span class="draw-status" data-tone={tone}>
      <Sign /> {children}
    </span>
  );
}

/** Status icons: each state has a shape as well as a colour. */
import type { ComponentChildren } from 'preact';
import type { Tone } from '#course/base/tone.ts';
import './drawing.css';

export type { Tone };

/** The icon for a state. Without `tone`, it takes its shape and colour from the nearest `data-tone`. */
export function StatusIcon({ tone }: { readonly tone?: Tone }) {
  return <span class="sign" data-tone={tone} aria-hidden="true" />;
}

/** Shows a state as colour, icon and text. */
export function Status({ tone, children }: { readonly tone?: Tone; readonly children: ComponentChildren }) {
  return (
    <span class="draw-status" data-tone={tone}>
      <StatusIcon /> {children}
    </span>
  );
}

/** A legend for the colours and patterns of a drawing. */
import type { ComponentChildren } from 'preact';
import type { Tone } from '../drawings/StatusIcon.tsx';
import './legend.css';

interface Entry {
  /** The CSS class that draws the colour or pattern sample. */
  readonly swatch: string;
  readonly label: ComponentChildren;
  readonly tone?: Tone;
  readonly letter?: string;
}

export function Legend({
  entries,
  class: name = '',
}: {
  readonly entries: readonly Entry[];
  readonly class?: string;
}) {
  return (
    <ul class={`readout-legend ${name}`}>
      {entries.map(({ swatch, label, tone, letter }, at) => (
        <li key={at}>
          <span class={swatch} data-tone={tone} aria-hidden="true">
            {letter}
          </span>{' '}
          {label}
        </li>
      ))}
    </ul>
  );
}

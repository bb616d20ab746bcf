/** A row of results, each below its name. */
import type { ComponentChildren } from 'preact';
import './figures.css';

export type Figure = readonly [term: string, value: ComponentChildren];

export function Figures({
  figures,
  class: name = '',
}: {
  readonly figures: readonly Figure[];
  readonly class?: string;
}) {
  return (
    <dl class={`readout-figures ${name}`}>
      {figures.map(([term, value]) => (
        <div key={term}>
          <dt>{term}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

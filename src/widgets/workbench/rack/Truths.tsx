/** What is true now, a sentence each. Its numbers run; what is new is announced elsewhere. */
import type { Truth } from '../picture/model/truths.ts';

const SIGNS = {
  healthy: '●',
  degraded: '▲',
  failed: '✕',
  blocked: '▬',
  fenced: '▨',
  unknown: '○',
} as const satisfies Record<Truth['mood'], string>;

interface Props {
  readonly title: string;
  readonly truths: readonly Truth[];
}

export function Truths({ title, truths }: Props) {
  return (
    <section class="rack-truths" aria-label={title}>
      <p class="rack-title">{title}</p>
      <ul>
        {truths.map(({ key, mood, text }) => (
          <li key={key} class={`rack-mood-${mood}`}>
            <span aria-hidden="true" class="rack-sign">
              {SIGNS[mood]}
            </span>{' '}
            <span>{text}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

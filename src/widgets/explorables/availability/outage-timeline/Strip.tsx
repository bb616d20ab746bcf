/** A horizontal time bar that spans `recordHours`: uptime is plain, downtime is red and hatched. */
import '../../../ui/drawings/tones.css';
import '../../../ui/drawings/meter.css';
import type { Outage } from '#availability/observed.ts';

interface Props {
  readonly recordHours: number;
  readonly outages: readonly Outage[];
  readonly alt: string;
  readonly class: string;
  readonly handlers?: Readonly<Record<string, (event: PointerEvent) => void>>;
}

export function Strip({ recordHours, outages, alt, class: name, handlers = {} }: Props) {
  const percent = (hours: number) => `${(100 * hours) / recordHours}%`;
  return (
    <div class={`draw-track ${name}`} data-tone="healthy" role="img" aria-label={alt} {...handlers}>
      {outages.map(({ startHours, lengthHours }) => (
        <span
          key={startHours}
          class="strip-down"
          style={{ left: percent(startHours), width: percent(lengthHours) }}
        />
      ))}
    </div>
  );
}

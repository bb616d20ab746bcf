/** A part of a whole as a bar; the number stands beside it. */
import { LevelMeter } from '../../ui/drawings/Meter.tsx';

/** From these shares on the web interface colours a bar. */
const LEVELS = [
  [0.9, 'failed'],
  [0.8, 'degraded'],
] as const;

export function ShareBar({ share }: { readonly share: number }) {
  const colour = LEVELS.find(([from]) => share >= from)?.[1] ?? 'accent';
  return (
    <span class="cv-bar" style={{ '--tone': `var(--${colour})` }}>
      <LevelMeter share={Math.min(1, share)} />
    </span>
  );
}

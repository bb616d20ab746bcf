/** Shows a fraction from 0 to 1, as a bar behind its text or as a gauge. */
import type { ComponentChildren } from 'preact';

function levelOf(share: number, warningFrom: number): 'critical' | 'warning' | undefined {
  if (share >= 0.9) return 'critical';
  return share >= warningFrom ? 'warning' : undefined;
}

export function ShareBar({
  share,
  children,
}: {
  readonly share: number;
  readonly children: ComponentChildren;
}) {
  return (
    <span
      class="pve-share"
      data-level={levelOf(share, 0.8)}
      style={{ '--share': `${Math.round(100 * share)}%` }}
    >
      {children}
    </span>
  );
}

const HALF_CIRCLE = 'M10 50a40 40 0 0 1 80 0';

export function Gauge({ share }: { readonly share: number }) {
  const percent = Math.round(100 * share);
  return (
    <p class="pve-gauge" data-level={levelOf(share, 0.6)}>
      <svg viewBox="0 0 100 50" aria-hidden="true">
        <path d={HALF_CIRCLE} />
        <path d={HALF_CIRCLE} pathLength={100} stroke-dasharray={`${percent} 100`} />
      </svg>
      {`${percent}%`}
    </p>
  );
}

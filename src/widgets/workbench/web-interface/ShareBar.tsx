/** A part of a whole as a bar; the number stands beside it. */

/** From these shares on the web interface colours a bar. */
const LEVELS = [
  [0.9, 'high'],
  [0.8, 'raised'],
] as const;

export function ShareBar({ share }: { readonly share: number }) {
  const level = LEVELS.find(([from]) => share >= from)?.[1];
  return (
    <svg class="cv-bar" data-level={level} viewBox="0 0 100 8" preserveAspectRatio="none" aria-hidden="true">
      <rect class="cv-bar-all" width="100" height="8" />
      <rect class="cv-bar-used" width={100 * Math.min(1, share)} height="8" />
    </svg>
  );
}

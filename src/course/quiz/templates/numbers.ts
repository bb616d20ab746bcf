/** Rounding and formatting helpers for quiz question templates. */

export function round(value: number, decimals: number): number {
  return Number(value.toFixed(decimals));
}

/** Minutes since midnight as `09:05`. */
export function clockTime(minutes: number): string {
  return [Math.floor(minutes / 60), minutes % 60].map((part) => String(part).padStart(2, '0')).join(':');
}

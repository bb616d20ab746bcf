/** Formats human-readable sizes as util-linux does (`size_to_human_string()`). */
const UNITS = 'BKMGTPE';

function exponentOf(bytes: number): number {
  let exponent = 0;
  while (exponent < UNITS.length - 1 && bytes >= 1024 ** (exponent + 1)) exponent++;
  return exponent;
}

/** Formats with up to one decimal and a one-letter unit: `10G`, `9.5G`, `1007K`. */
export function unitSize(bytes: number): string {
  const exponent = exponentOf(bytes);
  const unit = 1024 ** exponent;
  const whole = Math.floor(bytes / unit);
  const thousandths = Math.floor(((bytes % unit) * 1000) / unit);
  const tenths = Math.floor((thousandths + 50) / 100);
  if (tenths === 10) return `${whole + 1}${UNITS[exponent]}`;
  return tenths === 0 ? `${whole}${UNITS[exponent]}` : `${whole}.${tenths}${UNITS[exponent]}`;
}

/** Formats with up to two decimals and the full unit: `119.24 GiB`, `8 GiB`. */
export function longSize(bytes: number): string {
  const exponent = exponentOf(bytes);
  const unit = 1024 ** exponent;
  const thousandths = Math.floor(((bytes % unit) * 1000) / unit);
  const hundredths = Math.floor((thousandths + 5) / 10);
  const value = (Math.floor(bytes / unit) * 100 + hundredths) / 100;
  return `${value} ${UNITS[exponent]}${exponent === 0 ? '' : 'iB'}`;
}

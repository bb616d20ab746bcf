/** The natural logarithm of a positive number. Unlike `Math.log`, it gives the same bits in every JavaScript engine. */
export function ln(value: number): number {
  let [mantissa, exponent] = [value, 0];
  for (; mantissa < 1; mantissa *= 2) exponent--;
  for (; mantissa >= 2; mantissa /= 2) exponent++;
  // ln(m) = 2 × artanh(z), and z is below 1/3.
  const z = (mantissa - 1) / (mantissa + 1);
  let series = 0;
  for (let divisor = 33; divisor > 0; divisor -= 2) series = series * z * z + 1 / divisor;
  return exponent * Math.LN2 + 2 * z * series;
}

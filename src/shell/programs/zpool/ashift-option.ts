import { ASHIFT_LIMITS } from '#simulator/zfs/pool-property-value.ts';
import type { Invocation } from '../openzfs/invocation.ts';

/**
 * Parses `-o ashift=`, the base-2 logarithm of the sector size. Returns 0 if it is absent and ends the command if it
 * is invalid.
 */
export function ashiftOption(call: Invocation, text: string | undefined): number {
  if (text === undefined) return 0;
  if (!/^\d+$/.test(text)) call.fail('ashift must be a number.');
  const value = Number(text);
  const { least, most } = ASHIFT_LIMITS;
  if (value !== 0 && (value < least || value > most)) {
    call.fail(`invalid 'ashift=${text}' property: only values between ${least} and ${most} are allowed.`);
  }
  return value;
}

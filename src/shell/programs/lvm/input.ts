/** User input to LVM programs: sizes, extents and confirmation prompts. */
import type { Process, Resume, Wait } from '../../types.ts';
import { declareOptions, type Options } from '../options.ts';
import type { PhysicalVolume } from './physical-volumes.ts';
import { lvmSize } from './size.ts';

const MIB = 2 ** 20;
const UNITS = 'bskmgtpe';

/** Options shared by the commands that make changes. `--yes` and `--force` skip confirmation. */
export const CHANGE_OPTIONS = declareOptions('-y/--yes', '-f/--force', '-v/--verbose', '-q/--quiet');

/** Parses `10G` or `512` (MiB by default) into bytes. Returns undefined if the size is invalid. */
function sizeOf(text: string): number | undefined {
  const [, number = '', unit = 'm'] = /^(\d+(?:\.\d+)?)([bskmgtpe])?(?:i?b)?$/i.exec(text) ?? [];
  if (number === '') return undefined;
  const small = unit.toLowerCase();
  const factor = small === 'b' ? 1 : small === 's' ? 512 : 1024 ** (UNITS.indexOf(small) - 1);
  return Number(number) * factor;
}

/** Parses `100%FREE`, `50%VG` or a plain number into a count of extents. Returns undefined if it is invalid. */
function extentsOf(text: string, { bytes, usedBytes, group }: PhysicalVolume): number | undefined {
  const [, number = '', share] = /^(\d+)(?:%(FREE|VG|PVS))?$/i.exec(text) ?? [];
  if (number === '') return undefined;
  if (share === undefined) return Number(number);
  const whole = share.toUpperCase() === 'FREE' ? bytes - usedBytes : bytes;
  return Math.floor((whole / group.extentBytes) * (Number(number) / 100));
}

/**
 * The size requested with `-L` or `-l` in bytes, rounded up to whole extents. Prints an error and returns undefined
 * if it is invalid.
 */
export function requestedBytes(
  process: Process,
  options: Options,
  member: PhysicalVolume,
): number | undefined {
  const { extentBytes } = member.group;
  const [size, extents] = [options.value('size'), options.value('extents')];
  const bytes = size === undefined ? undefined : sizeOf(size.replace(/^[+-]/, ''));
  const count = extents === undefined ? undefined : extentsOf(extents.replace(/^[+-]/, ''), member);
  if (count !== undefined) return count * extentBytes;
  if (bytes === undefined || bytes <= 0) {
    process.err(
      size === undefined && extents === undefined
        ? '  Please specify either size or extents.\n'
        : `  Invalid argument for --${size === undefined ? 'extents' : 'size'}: ${size ?? extents}\n`,
    );
    return undefined;
  }
  const whole = Math.ceil(bytes / extentBytes) * extentBytes;
  if (whole !== bytes) {
    const text = lvmSize(whole, { unit: 'r', isLong: true });
    process.out(`  Rounding up size to full physical extent ${text}\n`);
  }
  return Math.max(whole, MIB);
}

/** Prompts until the user answers yes or no. `--yes` and `--force` confirm without a prompt. */
export function* confirmAction(
  process: Process,
  options: Options,
  question: string,
): Generator<Wait, boolean, Resume> {
  if (options.has('yes') || options.has('force')) return true;
  for (;;) {
    const answer = yield* process.ask(`${question} [y/n]: `);
    if (answer === null || /^no?$/i.test(answer)) return false;
    if (/^y(?:es)?$/i.test(answer)) return true;
  }
}

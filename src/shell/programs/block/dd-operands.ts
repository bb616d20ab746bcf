/** Parses the operands of `dd`. */

import { isListed, NotSimulated } from '../../not-simulated.ts';
import { GnuError } from '../core/gnu.ts';

export interface DdRequest {
  readonly from: string | undefined;
  readonly to: string | undefined;
  readonly readBytes: number;
  readonly writeBytes: number;
  /** The number of blocks to copy; undefined to copy until the input ends. */
  readonly count: number | undefined;
  readonly skip: number;
  readonly seek: number;
  readonly conversions: readonly string[];
  readonly status: string;
}

const UNITS: Readonly<Record<string, number>> = {
  '': 1,
  c: 1,
  w: 2,
  b: 512,
  kB: 1000,
  K: 1024,
  KiB: 1024,
  k: 1024,
  MB: 1e6,
  M: 1024 ** 2,
  MiB: 1024 ** 2,
  GB: 1e9,
  G: 1024 ** 3,
  GiB: 1024 ** 3,
  T: 1024 ** 4,
  TB: 1e12,
};
const BLOCK = 512;
const NAMES = [
  'if',
  'of',
  'bs',
  'ibs',
  'obs',
  'count',
  'skip',
  'seek',
  'iseek',
  'oseek',
  'conv',
  'status',
  'iflag',
  'oflag',
  'cbs',
];
const TRY = "\nTry 'dd --help' for more information.";

/** Parses a byte or block count such as `1M`, `4K` or `2x512`. */
function numberOf(text: string): number {
  const parts = text.split('x').map((part) => {
    const [, digits, unit = ''] = /^(\d+)(.*)$/.exec(part) ?? [];
    const factor = Object.hasOwn(UNITS, unit) ? UNITS[unit] : undefined;
    return digits === undefined || factor === undefined ? Number.NaN : Number(digits) * factor;
  });
  const product = parts.reduce((all, one) => all * one, 1);
  if (Number.isNaN(product)) throw new GnuError(`invalid number: ‘${text}’`);
  return product;
}

const FLAGS = {
  accepted: 'binary direct dsync fullblock noatime nocache noctty nonblock sync text',
  missing: 'append directory nofollow {count,seek,skip}_bytes',
};
const SYMBOLS = [
  {
    name: 'conv',
    noun: 'conversion',
    accepted: 'fdatasync fsync notrunc',
    missing: 'ascii block ebcdic excl ibm lcase nocreat noerror sparse swab sync ucase unblock',
  },
  { name: 'iflag', noun: 'input flag', ...FLAGS },
  { name: 'oflag', noun: 'output flag', ...FLAGS },
];

function checkSymbols(given: ReadonlyMap<string, string>): void {
  for (const { name, noun, accepted, missing } of SYMBOLS) {
    for (const symbol of given.get(name)?.split(',') ?? []) {
      if (isListed(missing, symbol)) throw new NotSimulated(`${name}=${symbol}`);
      if (!isListed(accepted, symbol)) throw new GnuError(`invalid ${noun}: ‘${symbol}’${TRY}`);
    }
  }
}

/** Parses `name=value` operands. Throws a `GnuError` with dd's message if one is invalid. */
export function readOperands(args: readonly string[]): DdRequest {
  const given = new Map<string, string>();
  for (const word of args) {
    const at = word.indexOf('=');
    const name = word.slice(0, at);
    if (at < 0 || !NAMES.includes(name)) throw new GnuError(`unrecognized operand ‘${word}’${TRY}`);
    given.set(name, word.slice(at + 1));
  }
  checkSymbols(given);
  const number = (name: string, otherwise: number) =>
    given.has(name) ? numberOf(given.get(name) ?? '') : otherwise;
  const bs = number('bs', 0);
  const status = given.get('status') ?? 'default';
  if (!['default', 'none', 'noxfer', 'progress'].includes(status)) {
    throw new GnuError(`invalid status level: ‘${status}’${TRY}`);
  }
  const count = given.get('count');
  return {
    from: given.get('if'),
    to: given.get('of'),
    readBytes: bs || number('ibs', BLOCK),
    writeBytes: bs || number('obs', BLOCK),
    count: count === undefined ? undefined : numberOf(count),
    skip: number('skip', number('iseek', 0)),
    seek: number('seek', number('oseek', 0)),
    conversions: (given.get('conv') ?? '').split(',').filter((word) => word !== ''),
    status,
  };
}

/** `swapon --show`: the swap space that is in use (util-linux 2.41). */
import { swapOf, swapsText } from '../../block-devices/swap.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';
import { declareOptions, parseOptions } from '../options.ts';
import { swapUsage } from '../processes/memory.ts';
import { columnsTable } from './columns-table.ts';
import { unitSize } from './human-size.ts';
import { UNSIMULATED } from './unsimulated-options.ts';

const OPTIONS = declareOptions('-s/--summary', '--show', '--noheadings', '--bytes', '-a/--all');
const COLUMNS = [
  { name: 'NAME' },
  { name: 'TYPE' },
  ...['SIZE', 'USED', 'PRIO'].map((name) => ({ name, isRight: true })),
];
function runSwapon(process: Process): number {
  const parsed = parseOptions(OPTIONS, process.args, { missing: UNSIMULATED.swapon });
  if (!parsed.ok) {
    process.err(`swapon: ${parsed.message}\nTry 'swapon --help' for more information.\n`);
    return 1;
  }
  const { options } = parsed;
  const [typed] = options.operands;
  if (typed !== undefined) {
    process.err(`swapon: ${typed}: not simulated yet\n`);
    return 1;
  }
  const { world } = process.ctx;
  const swap = swapOf(world, process.host);
  // `--all` has nothing to do: all swap in /etc/fstab is already active.
  if (!swap || options.has('all')) return 0;
  if (options.has('summary')) {
    process.out(swapsText(world, process.host, swapUsage(world, process.host).used));
    return 0;
  }
  const size = options.has('bytes') ? String : unitSize;
  const cells = [
    swap.path,
    'partition',
    size(swap.bytes),
    size(swapUsage(world, process.host).used),
    String(swap.priority),
  ];
  process.out(columnsTable(COLUMNS, [{ cells }], { hasHeadings: !options.has('noheadings') }));
  return 0;
}

export const swapon: Program = {
  name: 'swapon',
  directory: '/usr/sbin',
  summary: { de: 'Auslagerungsspeicher zeigen', en: 'show swap space' },
  run: (process) => syncProgram(() => runSwapon(process)),
};

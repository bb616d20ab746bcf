/** `ss`: lists listening sockets, derived from the running units. */

import { NotSimulated } from '../../not-simulated.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';
import { declareOptions, parseOptions } from '../options.ts';
import { UNSIMULATED } from '../system/unsimulated-options.ts';
import { processName } from '../systemd/unit-facts.ts';
import { type Listener, listenersOf } from './listeners.ts';

const OPTIONS = [
  ...declareOptions('-t/--tcp', '-u/--udp', '-l/--listening', '-p/--processes', '-n/--numeric', '-a/--all'),
  ...declareOptions('-4/--ipv4', '-H/--no-header', '-h/--help'),
];

const USAGE = `Usage: ss [ OPTIONS ]
   -h, --help          this message
   -n, --numeric       don't resolve service names
   -a, --all           display all sockets
   -l, --listening     display listening sockets
   -p, --processes     show process using socket
   -t, --tcp           display only TCP sockets
   -u, --udp           display only UDP sockets
`;

const NAMES: Readonly<Record<number, string>> = { 22: 'ssh', 3128: 'squid' };

interface Row {
  readonly cells: readonly [string, string, string, string];
  readonly local: readonly [string, string];
  readonly peer: readonly [string, string];
  readonly user: string;
}

function rowOf(process: Process, listener: Listener, isNumeric: boolean, showsProcess: boolean): Row {
  const pid = process.ctx.world.os[process.host]?.units[listener.unit]?.pid ?? 0;
  const port = isNumeric ? String(listener.port) : (NAMES[listener.port] ?? String(listener.port));
  const any = listener.address === '*' ? '*' : '0.0.0.0';
  const state = listener.protocol === 'tcp' ? 'LISTEN' : 'UNCONN';
  return {
    cells: [listener.protocol, state, '0', String(listener.backlog)],
    local: [listener.address, port],
    peer: [any, '*'],
    user: showsProcess ? `users:(("${processName(listener.unit)}",pid=${pid},fd=6))` : '',
  };
}

/** Prints the table. The Netid column is omitted if only one protocol was requested. */
function print(process: Process, rows: readonly Row[], hasHeader: boolean, hasKind: boolean): void {
  const head: Row = {
    cells: ['Netid', 'State', 'Recv-Q', 'Send-Q'],
    local: ['Local Address', 'Port'],
    peer: ['Peer Address', 'Port'],
    user: 'Process',
  };
  const all = [head, ...rows];
  const width = (of: (row: Row) => string) => Math.max(...all.map((row) => of(row).length));
  const shown = hasKind ? [0, 1, 2, 3] : [1, 2, 3];
  const cells = [0, 1, 2, 3].map((at) => width((row) => row.cells[at] ?? ''));
  const local = [width((row) => row.local[0]), width((row) => row.local[1])];
  const peer = [width((row) => row.peer[0]), width((row) => row.peer[1])];
  for (const row of hasHeader ? all : rows) {
    const left = shown.map((at) => row.cells[at]?.padEnd(cells[at] ?? 0)).join(' ');
    const from = `${row.local[0].padStart(local[0] ?? 0)}:${row.local[1].padEnd(local[1] ?? 0)}`;
    const to = `${row.peer[0].padStart(peer[0] ?? 0)}:${row.peer[1].padEnd(peer[1] ?? 0)}`;
    process.out(`${left} ${from} ${to} ${row.user}\n`);
  }
}

function runSs(process: Process): number {
  const parsed = parseOptions(OPTIONS, process.args, { missing: UNSIMULATED.ss });
  if (!parsed.ok) {
    process.err(`ss: ${parsed.message}\n${USAGE}`);
    return 255;
  }
  const { options } = parsed;
  if (options.has('help')) {
    process.out(USAGE);
    return 0;
  }
  const wantsBoth = options.has('tcp') === options.has('udp');
  if (options.operands.length > 0) throw new NotSimulated('with a filter');
  if (!options.has('listening') && !options.has('all')) throw new NotSimulated('without -l');
  const rows = listenersOf(process.ctx.world, process.host)
    .filter(({ protocol }) => wantsBoth || options.has(protocol))
    .sort((a, b) => (a.protocol === b.protocol ? a.port - b.port : a.protocol === 'udp' ? -1 : 1))
    .map((listener) => rowOf(process, listener, options.has('numeric'), options.has('processes')));
  print(process, rows, !options.has('no-header'), wantsBoth);
  return 0;
}

export const ss: Program = {
  name: 'ss',
  summary: { de: 'offene Netzwerk-Ports zeigen', en: 'show open network ports' },
  run: (process) => syncProgram(() => runSs(process)),
  complete: () => [],
};

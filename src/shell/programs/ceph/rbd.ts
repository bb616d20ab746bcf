/** `rbd ls`: the images in a pool. */
import { cephClusterOf } from '#simulator/ceph/config.ts';
import { imagesOf } from '#simulator/ceph/images.ts';
import type { RbdImage } from '#simulator/ceph/types.ts';
import { byteLength } from '#simulator/os/files/content.ts';
import type { Process, Program, ProgramRun } from '../../types.ts';
import { type OptionSpec, parseOptions } from '../options.ts';
import { connect } from './connect.ts';
import { formatCephBytes } from './numbers.ts';

/** How long the client waits for the monitors (Ceph's `client_mount_timeout`). */
const TIMEOUT_MS = 300_000;
const ENOENT = 2;
const TITLES = ['NAME', 'SIZE', 'PARENT', 'FMT', 'PROT', 'LOCK'];
/** Indices of the right-aligned columns, SIZE and FMT. */
const RIGHT = [1, 3];

/** Rows for an image and its snapshots. An image with a writer has an exclusive lock. */
function rowsOf({
  pool,
  name,
  content,
  parent,
  snapshots,
  writer,
}: RbdImage): readonly (readonly string[])[] {
  const origin = parent === undefined ? '' : `${pool}/${parent}`;
  const size = (bytes: string) => formatCephBytes(byteLength(bytes));
  return [
    [name, size(content), origin, '2', '', writer ? 'excl' : ''],
    ...snapshots.map((snapshot) => [`${name}@${snapshot.name}`, size(snapshot.content), origin, '2', '', '']),
  ];
}

function longText(images: readonly RbdImage[]): string {
  if (images.length === 0) return '';
  const rows = [TITLES, ...images.flatMap(rowsOf)];
  const widths = TITLES.map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  const line = (row: readonly string[]) =>
    row.map((cell, at) =>
      row !== TITLES && RIGHT.includes(at) ? cell.padStart(widths[at] ?? 0) : cell.padEnd(widths[at] ?? 0),
    );
  return rows.map((row) => `${line(row).join('  ').trimEnd()}\n`).join('');
}

const OPTIONS: readonly OptionSpec[] = [
  { name: 'long', short: 'l', long: 'long' },
  { name: 'pool', short: 'p', long: 'pool', argument: 'required' },
];

function* run(process: Process): ProgramRun {
  const { ctx, host, args, out, err } = process;
  const parsed = parseOptions(OPTIONS, args);
  const [command = '', poolOperand] = parsed.ok ? parsed.options.operands : [];
  if (!parsed.ok || !['ls', 'list'].includes(command)) {
    err(`rbd ${args.join(' ')}: not simulated yet\n`);
    return 1;
  }
  if (cephClusterOf(ctx.world, host) === undefined) {
    err("rbd: couldn't connect to the cluster!\n");
    return 1;
  }
  const cluster = yield* connect(process, TIMEOUT_MS);
  if (cluster === undefined) {
    err("rbd: couldn't connect to the cluster!\n");
    return 1;
  }
  const name = poolOperand ?? parsed.options.value('pool') ?? 'rbd';
  if (!cluster.pools.some((pool) => pool.name === name)) {
    err(`rbd: error opening pool '${name}': (2) No such file or directory\n`);
    err('rbd: listing images failed: (2) No such file or directory\n');
    return ENOENT;
  }
  const images = imagesOf(cluster, name);
  out(parsed.options.has('long') ? longText(images) : images.map((image) => `${image.name}\n`).join(''));
  return 0;
}

export const rbd: Program = {
  name: 'rbd',
  availability: { role: 'pve' },
  summary: { de: 'Disks der Gäste in einem Ceph-Pool auflisten', en: 'list the guest disks in a Ceph pool' },
  run,
};

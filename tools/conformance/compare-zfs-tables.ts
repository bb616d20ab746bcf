/**
 * Checks the simulator's space calculations against two CSV tables measured on real ZFS pools. Each row describes a
 * pool, whose figures are recomputed and compared. `exclusions.ts` lists the columns that are skipped, such as those
 * that change while a pool runs.
 */

import { occupiedSpace } from '#simulator/zfs/space/occupied.ts';
import { poolSpace } from '#simulator/zfs/space/pool-space.ts';
import { thickReservation } from '#simulator/zfs/space/reservation.ts';
import { wholeDiskBytes } from '#simulator/zfs/vdev/device.ts';
import type { Geometry, Layout, TopLevelVdev } from '#simulator/zfs/vdev/layout.ts';
import type { TableRecording } from './recording.ts';
import type { ScenarioResult, StepResult } from './result.ts';
import { unreplayedTable } from './unreplayed.ts';
import { parseBytes, parseLayout } from './zfs-layout.ts';

/** The relative tolerance for the disk space used by written data. */
const OCCUPIED_TOLERANCE = 0.01;
/**
 * The tolerance for available space, which varies between runs with the amount of pool metadata. The value comes from
 * `tests/recordings/zfs/README.md`.
 */
const METADATA_TOLERANCE_BYTES = 2 * 2 ** 20;

interface Row {
  readonly text: (column: string) => string;
  readonly number: (column: string) => number;
}

/** One figure to compare: its recorded value and its simulated value (`shown`). */
interface Check {
  readonly what: string;
  readonly recorded: number;
  readonly shown: number;
  /** The permitted difference in bytes. Defaults to 0. */
  readonly tolerance?: number;
}

interface TableChecks {
  readonly command: (row: Row) => string;
  readonly checks: (row: Row, layout: Layout) => readonly Check[];
}

/**
 * Builds a row's vdevs. The smallest disk in a vdev determines the usable size of all its members. In a stripe, each
 * disk is a separate vdev.
 */
function vdevsOf(row: Row, layout: Layout): TopLevelVdev[] {
  const sectorBytes = 2 ** row.number('ashift');
  const groups = row.text('all_disk_sizes').split(layout.type === 'disk' ? /[+|]/ : '|');
  return groups.map((group) => {
    const sizes = group.split('+').map(Number);
    const memberBytes = wholeDiskBytes(Math.min(...sizes));
    return { layout, disks: sizes.length, sectorBytes, memberBytes };
  });
}

/** The content of a new pool: only its empty root file system. */
const NO_DATA = { kind: 'filesystem', blocks: 0, blockBytes: 0 } as const;

function capacityChecks(row: Row, layout: Layout): Check[] {
  const vdevs = vdevsOf(row, layout);
  const { sizeBytes, usableBytes } = poolSpace(vdevs);
  const sum = (...columns: readonly string[]) => columns.map(row.number).reduce((a, b) => a + b, 0);
  const equal = (what: string, recorded: number, simulated: number): Check => ({
    what,
    recorded,
    shown: simulated,
  });
  return [
    equal('size', row.number('size'), sizeBytes),
    equal('alloc + free', sum('alloc', 'free'), sizeBytes),
    equal('used + avail', sum('used', 'avail'), usableBytes),
    equal('used + avail, synced', sum('used_synced', 'avail_synced'), usableBytes),
    ...vdevs
      .slice(0, 1)
      .map((vdev) => equal('refer', row.number('refer'), occupiedSpace(vdev, NO_DATA).referencedBytes)),
  ];
}

/** Creates a check that allows a relative difference of `OCCUPIED_TOLERANCE`. */
function approximateCheck(what: string, recorded: number, simulated: number): Check {
  return { what, recorded, shown: simulated, tolerance: recorded * OCCUPIED_TOLERANCE };
}

function spaceChecks(row: Row, layout: Layout): Check[] {
  const geometry: Geometry = { layout, disks: row.number('disks'), sectorBytes: 2 ** row.number('ashift') };
  const isVolume = row.text('kind') === 'zvol';
  const kind = isVolume ? 'volume' : 'filesystem';
  const blockBytes = parseBytes(row.text('blocksize'));
  const blocks = row.number('written_bytes') / blockBytes;
  const fresh = occupiedSpace(geometry, { ...NO_DATA, kind });
  const full = occupiedSpace(geometry, { kind, blocks, blockBytes });
  const reserved = isVolume
    ? thickReservation({ volumeBytes: row.number('volsize'), blockBytes, copies: 1 }, [geometry])
    : 0;
  const created = Math.max(reserved, fresh.referencedBytes);
  const taken = row.number('pool_avail_before') - row.number('pool_avail_after_create');
  const grown = row.number('pool_alloc_after_write') - row.number('pool_alloc_before_write');
  return [
    { what: 'refreservation', recorded: row.number('refreservation'), shown: reserved },
    { what: 'used after creation', recorded: row.number('used_after_create'), shown: created },
    { what: 'taken from the pool', recorded: taken, shown: created, tolerance: METADATA_TOLERANCE_BYTES },
    approximateCheck('referenced', row.number('referenced'), full.referencedBytes),
    approximateCheck('logicalreferenced', row.number('logicalreferenced'), full.logicalBytes),
    isVolume
      ? { what: 'used after writing', recorded: row.number('used_after_write'), shown: reserved }
      : approximateCheck('used after writing', row.number('used_after_write'), full.referencedBytes),
    approximateCheck('growth of ALLOC', grown, full.rawBytes - fresh.rawBytes),
  ];
}

const capacities: TableChecks = { command: (row) => row.text('create_spec'), checks: capacityChecks };
const zvolSpace: TableChecks = {
  command: (row) => `${row.text('create_spec')}, ${row.text('kind')} ${row.text('blocksize')}`,
  checks: spaceChecks,
};

/** Identifies a table by its columns and returns the checks for it. */
function tableChecksOf(header: readonly string[]): TableChecks | undefined {
  if (header.includes('all_disk_sizes') && header.includes('avail')) return capacities;
  return header.includes('refreservation') && header.includes('pool_alloc_after_write')
    ? zvolSpace
    : undefined;
}

function isWithinTolerance({ recorded, shown: simulated, tolerance = 0 }: Check): boolean {
  return Math.abs(simulated - recorded) <= tolerance;
}

function checkText({ what, tolerance }: Check, value: number): string {
  return `${what}: ${value}${tolerance === undefined ? '' : ` (may differ by ${Math.floor(tolerance)})`}`;
}

function compareRow(step: number, row: Row, { command, checks }: TableChecks): StepResult {
  const layout = parseLayout(row.text('layout'));
  const all = layout === undefined ? [] : checks(row, layout);
  const wrong = all.filter((check) => !isWithinTolerance(check));
  const listed = wrong.length > 0 ? wrong : all;
  return {
    step,
    command: command(row),
    expected: listed.map((check) => checkText(check, check.recorded)).join('\n'),
    actual:
      layout === undefined
        ? `(no layout '${row.text('layout')}')`
        : listed.map((check) => checkText(check, check.shown)).join('\n'),
    isEqual: layout !== undefined && wrong.length === 0,
  };
}

/** Replays a table as a scenario of the same name, with one step per row. */
export function replayTable(recording: TableRecording): ScenarioResult {
  const { name, header, rows } = recording;
  const tableChecks = tableChecksOf(header);
  if (tableChecks === undefined) return unreplayedTable(recording);
  const steps = rows.map((cells, index) => {
    const text = (column: string) => cells[header.indexOf(column)] ?? '';
    return compareRow(index + 1, { text, number: (column) => Number(text(column)) }, tableChecks);
  });
  return { scenario: name, steps };
}

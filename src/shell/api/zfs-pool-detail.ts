/**
 * Builds the pool details for `/nodes/NODE/disks/zfs/NAME`. Like the real API, it parses the output of
 * `zpool status -P`.
 */
import { asctimeText, wallTime } from '#simulator/os/wall-clock.ts';
import { poolByName } from '#simulator/zfs/pool-state.ts';
import { statusView } from '#simulator/zfs/views/status-view.ts';
import { statusText } from '../programs/zpool/status/status-text.ts';
import { labelFor } from '../programs/zpool/vdev-label.ts';
import type { ShellWorld } from '../types.ts';

interface ZfsDeviceRow {
  readonly name: string;
  /** The depth in the device tree; 0 for the pool and for headings such as `logs`. */
  readonly level: number;
  readonly state: string;
  /** Read, write and checksum errors. Empty for headings and spares. */
  readonly errors: readonly string[];
  readonly message: string;
}

export interface ZfsPoolDetail {
  /** `state`, `scan`, `status`, `action`, `errors` and the other sections, each on one line. */
  readonly sections: Readonly<Record<string, string>>;
  readonly devices: readonly ZfsDeviceRow[];
}

function statusOutput(world: ShellWorld, host: string, name: string): string | undefined {
  const pool = poolByName(world, host, name);
  if (!pool) return undefined;
  const { nowMs } = world.kernel;
  return statusText(statusView({ world, nowMs }, host, pool), {
    config: {
      label: labelFor({ ctx: { world }, host }, new Set(['P'])),
      isExact: false,
      showsSlow: false,
      showsPower: false,
      showsDirect: false,
      showsTrim: false,
      showsInitialize: false,
      isUnhealthyOnly: false,
    },
    clock: { nowMs, text: (atMs) => asctimeText(wallTime(world, host, atMs)) },
    isVerbose: false,
    showsDedup: false,
    errorName: ({ path }) => path,
  });
}

function deviceRow(line: string): ZfsDeviceRow {
  const [, indent = '', name = '', state = '', errors = '', message = ''] =
    /^\t( *)(\S+)\s*(\S*)\s*((?:\d\S*\s*){3})?(.*)/.exec(line) ?? [];
  return { name, level: indent.length / 2, state, errors: errors.match(/\S+/g) ?? [], message };
}

export function zfsPoolDetail(world: ShellWorld, node: string, name: string): ZfsPoolDetail | undefined {
  const output = statusOutput(world, node, name);
  if (output === undefined) return undefined;
  const found = [...output.matchAll(/^ *(\w+)(?: \(\S+\))?:(.*(?:\n+\t.*)*)/gm)];
  const { config = '', ...sections } = Object.fromEntries(
    found.map(([, key = '', body = '']) => [key, body]),
  );
  return {
    sections: Object.fromEntries(
      Object.entries(sections).map(([key, body]) => [key, body.trim().replace(/\s+/g, ' ')]),
    ),
    devices: config.trim().split('\n').slice(1).map(deviceRow),
  };
}

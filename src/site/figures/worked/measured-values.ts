/** What the real programs did, as the page `/simulation/` reports it. Paths are relative to `tests/recordings/`. */
import { percent, plain, type WorkedValue } from './worked-value.ts';

const amount = (value: number, unit: string, decimals = 0): WorkedValue => ({ value, unit, decimals });

export const measuredValues = {
  // "Measured times" in quorum/README.md
  'detection.min': amount(6.17, 's', 1),
  'detection.max': amount(7.43, 's', 1),
  'isolation.min': amount(11, 's'),
  'isolation.max': amount(15.5, 's', 1),
  // The expected logs of pve-ha-manager's own tests, from the fault to "starting service".
  'ha.logs': plain(144, 0),
  'ha.other.count': plain(55, 0),
  'ha.other.median': amount(123, 's'),
  'ha.master.count': plain(5, 0),
  'ha.master.median': amount(163, 's'),
  // pve/earlier/failover-times.txt, from the power cut to "starting service"
  'failover.other.min': amount(129, 's'),
  'failover.other.max': amount(141, 's'),
  'failover.master.min': amount(174, 's'),
  'failover.master.max': amount(179, 's'),
  // ceph/10-stall-times.txt
  'stall.min': amount(24.5, 's', 1),
  'stall.max': amount(28.5, 's', 1),
  // zfs/fill--single-1g.json
  'fill.disk': amount(1, 'GiB'),
  'fill.cap': percent(0.86, 0),
  'fill.free': amount(128, 'MiB'),
  // zfs/dedup--single.json
  'dedup.entries': plain(256, 0),
  'dedup.memory': amount(96.8, 'KiB', 1),
} as const;

import {
  ASSUMPTIONS,
  type ExerciseCode,
  formatNumber,
  healableTb,
  mirrorsTb,
  NEARFULL,
} from '../../src/authoring.ts';

const DISKS = 6;
const DISK_TB = 1.92;
const SERVER_EUR = 9800;
const NETWORK_EUR = 8000;
const SERVER_TB = DISKS * DISK_TB;

function cluster(servers: number, copies: number, networkEur: number) {
  const rawTb = servers * SERVER_TB;
  return { rawTb, usableTb: rawTb / copies, cost: servers * SERVER_EUR + networkEur };
}

/** Three Ceph nodes with one copy on each. */
const ceph = cluster(3, 3, NETWORK_EUR);
/** Two ZFS nodes with mirrored disks and every guest replicated, which makes four copies. */
const zfs = cluster(2, 4, 0);

/** What each cluster may hold by the course's sizing rules. */
const disks = { count: DISKS, sizeTb: DISK_TB };
const cephAllowedTb = healableTb(disks, ASSUMPTIONS);
const zfsAllowedTb = (mirrorsTb(disks) * ASSUMPTIONS.zfsFillPercent) / 100;
const toHundreds = (euros: number): number => Math.round(euros / 100) * 100;

export const values: ExerciseCode['values'] = (lang) => ({
  disks: DISKS,
  diskTb: formatNumber(DISK_TB, lang),
  serverEuros: formatNumber(SERVER_EUR, lang),
  networkEuros: formatNumber(NETWORK_EUR, lang),
  nearfull: NEARFULL * 100,
  uneven: ASSUMPTIONS.cephImbalancePercent,
  zfsFill: ASSUMPTIONS.zfsFillPercent,
  cephAllowedEuros: formatNumber(toHundreds(ceph.cost / cephAllowedTb), lang),
  zfsAllowedEuros: formatNumber(toHundreds(zfs.cost / zfsAllowedTb), lang),
});

export const results: ExerciseCode['results'] = {
  'ceph-usable': () => ({ value: ceph.usableTb, errors: { raw: ceph.rawTb, 'two-copies': ceph.rawTb / 2 } }),
  'ceph-nearfull': () => ({ value: ceph.usableTb * NEARFULL }),
  'ceph-healable': () => ({
    value: cephAllowedTb,
    errors: {
      'all-disks': healableTb({ ...disks, count: DISKS + 1 }, ASSUMPTIONS),
      'even-fill': healableTb(disks, { ...ASSUMPTIONS, cephImbalancePercent: 0 }),
    },
  }),
  'zfs-usable': () => ({ value: zfs.usableTb, errors: { 'mirrors-only': zfs.rawTb / 2 } }),
  'ceph-price': () => ({
    value: ceph.cost / ceph.usableTb,
    errors: { 'no-network': (ceph.cost - NETWORK_EUR) / ceph.usableTb },
  }),
  'zfs-price': () => ({ value: zfs.cost / zfs.usableTb, errors: { 'no-replicas': zfs.cost / SERVER_TB } }),
};

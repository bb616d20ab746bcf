/** Computed numbers for module 10: the usable capacity of the same disks with ZFS and with Ceph. */
import { SERVER_BYTES, usableBytes } from '../../../course/models/architecture/choose.ts';
import { NEARFULL } from '../../../simulator/ceph/fill-limits.ts';
import { percent, plain, terabytes, type WorkedValue } from './worked-value.ts';

const rawPerServer = SERVER_BYTES;

const tb = (bytes: number): WorkedValue => terabytes(bytes, 2);

/** Usable bytes on two nodes with mirrored disks and every guest replicated, which makes four copies. */
const replicated = usableBytes('dual-node', 2);
/** Usable bytes on three Ceph nodes with one copy on each. */
const threeCopies = usableBytes('ceph', 3);

export const cephValues = {
  'server.raw': tb(rawPerServer),
  'mirror.node': tb(rawPerServer / 2),
  'dual.raw': tb(2 * rawPerServer),
  'dual.usable': tb(replicated),
  'dual.share': percent(replicated / (2 * rawPerServer), 0),
  'dual.per-server': tb(replicated / 2),
  'three.raw': tb(3 * rawPerServer),
  'three.usable': tb(threeCopies),
  'three.share': percent(threeCopies / (3 * rawPerServer), 1),
  'three.per-server': tb(threeCopies / 3),
  'three.nearfull': tb(threeCopies * NEARFULL),
  'gain.usable': plain(threeCopies / replicated, 0),
};

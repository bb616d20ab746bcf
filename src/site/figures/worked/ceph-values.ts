/** Module 10: the raw and the usable capacity of three Ceph nodes, with one copy on each. */
import { SERVER_BYTES, usableBytes } from '../../../course/models/architecture/choose.ts';
import { terabytes } from './worked-value.ts';

export const cephValues = {
  'three.raw': terabytes(3 * SERVER_BYTES, 2),
  'three.usable': terabytes(usableBytes('ceph', 3), 2),
};

import type { Area } from '../../panel.ts';

export const CEPH_AREA: Area = { pages: {} };

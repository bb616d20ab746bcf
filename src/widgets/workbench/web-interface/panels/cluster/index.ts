import type { Area } from '../../panel.ts';

export const CLUSTER_AREA: Area = { pages: {} };

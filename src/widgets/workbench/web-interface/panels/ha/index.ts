import type { Area } from '../../panel.ts';

export const HA_AREA: Area = { pages: {} };

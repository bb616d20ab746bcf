import type { Area } from '../../panel.ts';

export const GUESTS_AREA: Area = { pages: {} };

import type { Area } from '../../panel.ts';

export const STORAGE_AREA: Area = { pages: {} };

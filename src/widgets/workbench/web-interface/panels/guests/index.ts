import type { Area } from '../../panel.ts';
import { summaryPage } from './summary.ts';

export const GUESTS_AREA: Area = { pages: { qemu: { summary: summaryPage }, lxc: { summary: summaryPage } } };

/** The limits of a pool: it must not fill up, it cannot always shrink, and it grows by vdevs. */
import type { Views } from '../view.ts';
import { Fill } from './Fill.tsx';
import { Grow, Shrink } from './Resize.tsx';
import './limit.css';

export const VIEWS: Views = { fill: Fill, shrink: Shrink, grow: Grow };

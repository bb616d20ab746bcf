/** The small figures about a failover, by the name that a lesson uses. */
import type { Views } from '../view.ts';
import { Phases } from './Phases.tsx';
import { Return } from './Return.tsx';
import { Timers } from './Timers.tsx';

export const VIEWS: Views = { phases: Phases, timers: Timers, return: Return };

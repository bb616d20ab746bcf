/** The views of `AvailabilityFigure`. */
import type { Views } from '../view.ts';
import { Budget, Nines } from './class-views.tsx';
import { Offers, Outage } from './outage-views.tsx';

export const VIEWS: Views = { outage: Outage, offers: Offers, nines: Nines, budget: Budget };

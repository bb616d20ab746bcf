/** The picture of a World's rack and what is true of it, in the reader's words. Comes to the page with the simulator. */

import { factsOf } from '../../../course/models/faults/facts.ts';
import type { Rack } from '../../../course/models/faults/parts.ts';
import { rackOf } from '../../../course/models/faults/rack.ts';
import type { Forecast } from '../../../shell/forecast.ts';
import type { ShellWorld } from '../../../shell/types.ts';
import { guestLabel } from '../../../simulator/story/outages.ts';
import { obstacleText, type Reader } from '../../../simulator/story/telling.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { type Truth, truthsOf } from '../picture/model/truths.ts';
import { clockText } from '../scene/clock-text.ts';

export { corruptInputs, toggleInputs } from '../../../course/models/faults/inputs.ts';

export interface RackView {
  readonly rack: Rack;
  readonly truths: readonly Truth[];
  /** Guests that answered before and do not now. */
  readonly away: readonly string[];
}

/** What the panel shows of this World now. `foreseen`: when guests that are away come back. */
export function rackView(world: ShellWorld, lang: Lang, foreseen?: Forecast): RackView {
  const rack = rackOf(world);
  const facts = factsOf(world, rack, foreseen);
  const away = facts.flatMap((fact) => (fact.code === 'away' ? [fact.outage.vmid] : []));
  const reader: Reader = { lang, clock: clockText, guest: (vmid) => guestLabel(world, vmid) };
  return { rack, truths: truthsOf(world, facts, lang, (obstacle) => obstacleText(obstacle, reader)), away };
}

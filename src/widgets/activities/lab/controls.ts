/** The `data-control` of the guide's own buttons, so that "Show me where" can point at them. */
import { formatFault } from '../../../course/script/directives.ts';
import type { Fault } from '../../../simulator/hardware/types.ts';

export const WAIT_CONTROL = 'lab-wait';

export const faultControl = (fault: Fault): string => `lab-fault:${formatFault(fault)}`;

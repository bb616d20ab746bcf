/** The `data-control` attribute values of the task pane's buttons, by which "Show me where" points at them. */
import { formatFault } from '#course/script/directives.ts';
import type { Fault } from '#simulator/hardware/types.ts';

export const WAIT_CONTROL = 'lab-wait';

export const faultControl = (fault: Fault): string => `lab-fault:${formatFault(fault)}`;

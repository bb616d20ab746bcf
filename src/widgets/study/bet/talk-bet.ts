import { signal } from '@preact/signals';

/**
 * The audience's serialised bet on the downtime and data loss after a power cut. It is shared by the windows of one
 * talk and is not saved to the presenter's learner record.
 */
export const talkBet = signal<string | undefined>(undefined);

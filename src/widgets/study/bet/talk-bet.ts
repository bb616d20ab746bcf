import { signal } from '@preact/signals';

/** The audience's bet as text. It belongs to the windows of one talk, not to the presenter's learner record. */
export const talkBet = signal<string | undefined>(undefined);

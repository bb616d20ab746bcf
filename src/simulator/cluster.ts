/** The simulator's subsystems with all rules loaded. Pages that download rules as needed import subsystems.ts. */
import './all-rules.ts';

export * from './subsystems.ts';

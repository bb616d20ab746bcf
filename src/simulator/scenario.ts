/** Builds Worlds with all rules loaded. Pages that download rules as needed import boot.ts. */
import './all-rules.ts';

export * from './boot.ts';

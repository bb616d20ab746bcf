/** @deprecated Write an `exercise.yaml`; see `docs/authoring/drills.md`. */
export type { Drill, Evidence, Finding, Layout, NodeRole, Ticket } from '../../compat/drill/types.ts';

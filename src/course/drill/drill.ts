export type { Drill, Evidence, Finding, Layout, NodeRole, Ticket } from '../../compat/drill/types.ts';

/** The plan of a fix, without the sentences that the report puts around it. */
import type { Assumptions } from '#my-cluster/assumptions.ts';
import type { Inventory } from '#my-cluster/inventory.ts';
import type { RiskCode } from '#my-cluster/risks/codes.ts';
import type { Finding } from '#my-cluster/risks/finding.ts';
import { remedyOf } from '#my-cluster/risks/remedies/remedies.ts';
import { clusterWith, type Facts, nodesOf } from '../risks/support.ts';

interface PlanView extends Inventory {
  /** Each command as `[conditions] node# line`. */
  readonly steps: string[];
  /** Each note as `code [guest] [name]`. */
  readonly notes: string[];
  readonly assumptions: Assumptions;
}

/** Returns the fix's steps and notes, and the inventory after it. By default the nodes run Proxmox VE 9.2. */
export function planOf(code: RiskCode, facts: Facts, ...places: Omit<Finding, 'code'>[]): PlanView {
  const cluster = clusterWith({ nodes: nodesOf('9.2', '9.2', '9.2'), ...facts });
  const findings = places.map((place) => ({ code, ...place }));
  const { commands, notes, fixed } = remedyOf(cluster, {
    id: code,
    code,
    severity: 'warning',
    rows: [],
    findings,
    isAssumed: false,
  });
  return {
    ...fixed.inventory,
    assumptions: fixed.assumptions,
    steps: commands.map(
      ({ conditions, node, line }) => `${conditions ? `[${conditions}] ` : ''}${node}# ${line}`,
    ),
    notes: notes.map((note) => [note.code, note.guest, note.name].filter(Boolean).join(' ')),
  };
}

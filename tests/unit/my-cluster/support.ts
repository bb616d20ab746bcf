import type { Assumptions, Cluster } from '#my-cluster/assumptions.ts';
import { defaultAssumptions } from '#my-cluster/assumptions.ts';
import { factsOf } from '#my-cluster/facts.ts';
import { parsePaste } from '#my-cluster/parse/parse.ts';
import { simulateFailures } from '#my-cluster/report/simulate.ts';
import type { Row } from '#my-cluster/report/types.ts';
import { importCluster } from '#my-cluster/resolve/resolve.ts';
import { withAssumedStorage } from '#my-cluster/simulated-copy/guests.ts';

/** Parses pasted output and returns its facts as `--facts` prints them, or the reason why it was refused. */
export function facts(text: string) {
  const parsed = parsePaste(text);
  return parsed.ok ? JSON.parse(JSON.stringify(factsOf(parsed.paste))) : parsed.refusal;
}

export function importOrThrow(text: string) {
  const result = importCluster(text);
  if (!result.ok) throw new Error(result.refusal);
  return result;
}

export function clusterOf(text: string, assumed: Partial<Assumptions> = {}): Cluster {
  const { inventory } = importOrThrow(text);
  return withAssumedStorage({ inventory, assumptions: { ...defaultAssumptions(inventory), ...assumed } });
}

export function rowsOf(cluster: Cluster): Row[] {
  return [...simulateFailures(cluster)].flatMap((part) => {
    if (part.kind === 'error') throw new Error(part.message);
    return part.kind === 'row' ? [part.row] : [];
  });
}

export function corosyncConf(names: readonly string[], links = 1): string {
  const nodes = names.map((name, at) => {
    const addresses = Array.from(
      { length: links },
      (_, link) => `ring${link}_addr: 10.0.${link}.${at + 1}\n`,
    );
    return `node {\nname: ${name}\nnodeid: ${at + 1}\nquorum_votes: 1\n${addresses.join('')}}\n`;
  });
  return `nodelist {\n${nodes.join('')}}\nquorum {\nprovider: corosync_votequorum\n}\n`;
}

/** Normalises migration and replication logs for comparison with samples. */

/**
 * Renames the nodes as in the samples, masks addresses, times and sizes, and numbers the replication snapshots in
 * order.
 */
export function normalizeMigrationLog(text: string): string {
  const snapshots: string[] = [];
  return text
    .replaceAll('PMX', 'pve')
    .replace(/\b\d+\.\d+\.\d+\.(\d+)\b/g, 'ADDRESS.$1')
    .replace(/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d/gm, 'TIME')
    .replace(/__replicate_(\d+-\d+)_(\d+)__/g, (_, job: string, at: string) => {
      if (!snapshots.includes(at)) snapshots.push(at);
      return `__replicate_${job}_${snapshots.indexOf(at) + 1}__`;
    })
    .replace(/\{"local\/pve1":\{.*?\}\}/, '{"local/pve1":{…}}')
    .replace(/(size is|running =>) \S+/g, '$1 N')
    .replace(/(downtime|duration) [\d:]+/g, '$1 N');
}
